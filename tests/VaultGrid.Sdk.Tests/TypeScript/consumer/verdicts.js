// Answers each line of its input, a question for an EventVerifier, with a line that has the verdict.
import { createInterface } from 'node:readline';
import { EventVerifier } from '@vaultgrid/client';

for await (const line of createInterface({ input: process.stdin })) {
    const { options, method, parameters, booked } = JSON.parse(line);
    console.log(JSON.stringify(await new EventVerifier(options)[method](...parameters, (transfer) => booked.includes(transfer))));
}

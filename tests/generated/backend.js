// A backend with the client that swagger-typescript-api generated.
import { readFileSync } from 'node:fs';
import { Agent } from 'node:https';
import { Api } from './Api.js';

const [account, to] = process.argv.slice(2);
const file = (name) => readFileSync(process.env[`VAULTGRID_${name}`], 'utf8');
const httpsAgent = new Agent({
    ca: file('AUTHORITIES'),
    cert: file('CLIENT_CERT'),
    key: file('CLIENT_KEY'),
    passphrase: file('PASSPHRASE_FILE').trim(),
});
const grid = new Api({ baseURL: process.env.VAULTGRID_GRID, httpsAgent, proxy: false }).v1;

const order = { id: 'typescript', to, amount: '1', expires: new Date(Date.now() + 7_200_000).toISOString() };
const { data: payment } = await grid.sendPayment(account, order);
const { data: request } = await grid.getRequest(payment.requestId);
const { response: refusal } = await grid.sendPayment(account, { ...order, amount: '2' }).catch((error) => error);
console.log(payment.id, payment.state, request.requestId, refusal.data.code);

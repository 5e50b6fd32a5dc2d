// A client's own call to sign a transaction (docs/reference/formats.md, "An own call, step by step").
import { createECDH, randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { RequestStatus } from '../api.js';
import { fromHex, hashOf, sha256, tagged, toHex } from '../encoding/bytes.js';
import { bytes, list, text, u32, u64, u8 } from '../encoding/wire.js';
import { hasCode } from '../errors.js';
import type { Rest } from '../rest.js';
import { signStatement } from '../tls/certificates.js';
import type { Identity } from '../tls/identity.js';
import type { StatedKey } from '../verification/state-statement.js';

const lifeInSeconds = 5 * 60;
const targetIsKey = 1;

// The answer has no secret, so nobody ever opens anything with this key.
const answerKey = createECDH('prime256v1').generateKeys();

/** The lower nonces that the call lets the wallet use up by transfers of nothing, each for at most `fee` wei. */
export interface Gaps {
    nonces: number[];
    fee: bigint;
    until: Date;
}

/** What a key is to sign. */
export interface Asked {
    key: StatedKey;
    algorithm: string;
    path: string;
    transaction: Buffer;
    /** The extended key of a Bitcoin account. */
    account?: Buffer;
    gaps?: Gaps;
    /** The payee's path in the same key. A call names this or gaps. */
    payeePath?: string;
}

/** Makes the call, and answers it in hex beside its result, which is not verified yet. */
export async function ownCall(rest: Rest, identity: Identity, asked: Asked): Promise<{ request: string; signed: RequestStatus }> {
    const call = async () => {
        const request = toHex(callOf(identity, asked));
        const document = toHex(asked.transaction);
        return { request, signed: await rest.post<RequestStatus>('/requests/execute-approved', { request, document, approvals: [] }) };
    };
    try {
        return await call();
    } catch (error) {
        // An enclave that has just started takes no call from before its start.
        if (!hasCode(error, 'enclave.busy', 'call.expired')) throw error;
        await sleep(1000);
        return call();
    }
}

function callOf(identity: Identity, { key, algorithm, path, transaction, account, gaps, payeePath }: Asked): Buffer {
    const parameters = Buffer.concat([
        u8(gaps ? 4 : payeePath ? 3 : 2),
        text(algorithm),
        text(path),
        sha256(transaction),
        bytes(account ?? Buffer.alloc(0)),
        ...(gaps ? membersOf(gaps) : payeePath ? [text(payeePath)] : []),
    ]);
    const clusters = key.clusters.map((cluster) => u32(Number(cluster)));
    const body = Buffer.concat([
        u8(clusters.length === 1 ? 1 : 2),
        text('key-sign'),
        u8(targetIsKey),
        fromHex(key.hash),
        clusters.length === 1 ? clusters[0]! : list(clusters),
        fromHex(hashOf('call-parameters', parameters)),
        u64(Math.floor(Date.now() / 1000) + lifeInSeconds),
        randomBytes(16),
        answerKey,
    ]);
    const signature = signStatement(identity.key, tagged('call', body));
    return tagged('call-document', bytes(body), bytes(identity.certificate.raw), bytes(signature), bytes(parameters));
}

function membersOf({ nonces, fee, until }: Gaps): Buffer[] {
    return [list(nonces.map(u64)), Buffer.from(fee.toString(16).padStart(64, '0'), 'hex'), u64(Math.floor(until.getTime() / 1000))];
}

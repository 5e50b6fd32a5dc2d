// A client's own call to sign a transaction (docs/formats.md, "An own call, step by step").
import { createECDH, randomBytes } from 'node:crypto';
import { fromHex, hashOf, sha256, tagged } from '../encoding/bytes.js';
import { bytes, list, text, u32, u64, u8 } from '../encoding/wire.js';
import { signStatement } from '../tls/certificates.js';
import type { Identity } from '../tls/identity.js';
import type { StatedAccount } from '../verification/accounts.js';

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

export function ownCall(identity: Identity, account: StatedAccount, transaction: Buffer, gaps?: Gaps): Buffer {
    const { status, key, extended, scriptType } = account;
    const parameters = Buffer.concat([
        u8(gaps ? 4 : 2),
        text(scriptType ? 'bitcoin-transaction' : 'ethereum-transaction'),
        text(status.path),
        sha256(transaction),
        bytes(scriptType ? extended.bytes : Buffer.alloc(0)),
        ...(gaps ? membersOf(gaps) : []),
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

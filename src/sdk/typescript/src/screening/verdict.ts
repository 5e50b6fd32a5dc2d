// What a verdict signs (docs/reference/formats.md, "Screening").
import type { ScreeningVerdict } from '../api.js';
import { fromHex, hashOf, sha256, tagged, toHex } from '../encoding/bytes.js';
import { u64, u8 } from '../encoding/wire.js';
import { signStatement } from '../tls/certificates.js';
import type { Identity } from '../tls/identity.js';

type Said = Pick<ScreeningVerdict, 'clears' | 'reason' | 'measure' | 'freeze'>;

const measures: Record<string, number> = { block: 1, freeze: 2 };

export function statementOf(sheet: string, { clears, time, reason, measure, freeze }: Said & { time: string }): Buffer {
    let terms = sha256(Buffer.from(reason));
    if (measure || freeze) {
        const named = freeze ? fromHex(freeze) : Buffer.alloc(32);
        terms = fromHex(hashOf('verdict-terms', Buffer.concat([u8(measures[measure ?? ''] ?? 0), named, terms])));
    }
    return tagged('verdict', fromHex(sheet), u8(clears ? 1 : 0), u64(Math.floor(Date.parse(time) / 1000)), terms);
}

export function signVerdict(identity: Identity, sheet: string, said: Said): ScreeningVerdict {
    const dated = { ...said, time: new Date(Math.floor(Date.now() / 1000) * 1000).toISOString() };
    const signature = toHex(signStatement(identity.key, statementOf(sheet, dated)));
    return { ...dated, sheet, certificate: toHex(identity.certificate.raw), signature };
}

import { createHash } from 'node:crypto';

export const toHex = (bytes: Uint8Array): string => `0x${Buffer.from(bytes).toString('hex')}`;

export function fromHex(text: string): Buffer {
    if (!/^0x[0-9a-f]*$/i.test(text) || text.length % 2 !== 0) throw new SyntaxError('expected 0x and pairs of hex digits');
    return Buffer.from(text.slice(2), 'hex');
}

export const toBigInt = (bytes: Uint8Array): bigint => (bytes.length === 0 ? 0n : BigInt(toHex(bytes)));

export const sha256 = (bytes: Uint8Array): Buffer => createHash('sha256').update(bytes).digest();

/** `S(what, body)` of docs/reference/formats.md. */
export const tagged = (what: string, ...body: Uint8Array[]): Buffer => Buffer.concat([Buffer.from(`VaultGrid/v1/${what}\0`), ...body]);

/** `H(what, body)` of docs/reference/formats.md, in hex. */
export const hashOf = (what: string, ...body: Uint8Array[]): string => toHex(sha256(tagged(what, ...body)));

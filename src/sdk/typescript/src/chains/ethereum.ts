import { ECDH } from 'node:crypto';
import { keccak_256 } from '@noble/hashes/sha3.js';
import { toBigInt, toHex } from '../encoding/bytes.js';
import { decodeRlp, type Rlp } from '../encoding/rlp.js';

const eip1559 = 2;

export interface EvmTransaction {
    chain: string;
    nonce: number;
    /** In lower case. */
    to: string;
    value: bigint;
    data: string;
    hasAccessList: boolean;
    /** The most that its gas costs. */
    fee: bigint;
}

export const isEvm = (chain: string): boolean => chain.startsWith('eip155:');

/** The address in lower case, if the text is one. */
export const evmAddressIn = (text: string): string | undefined =>
    /^(0x)?[0-9a-f]{40}$/i.test(text) ? `0x${text.slice(-40).toLowerCase()}` : undefined;

/** With the checksum of EIP-55. */
export function ethereumAddressOf(publicKey: Buffer): string {
    const point = ECDH.convertKey(publicKey, 'secp256k1', undefined, undefined, 'uncompressed') as Buffer;
    const digits = toHex(keccak_256(point.subarray(1))).slice(-40);
    const checksum = toHex(keccak_256(Buffer.from(digits))).slice(2);
    return `0x${digits.replace(/[a-f]/g, (letter, place: number) => (checksum[place]! >= '8' ? letter.toUpperCase() : letter))}`;
}

/** The call data of ERC-20's `transfer`. */
export const transferData = (to: string, amount: bigint): string =>
    `0xa9059cbb${to.slice(2).padStart(64, '0')}${amount.toString(16).padStart(64, '0')}`;

/** Reads an unsigned transaction of EIP-1559 or EIP-155, the two kinds that the wallet builds. It throws for any other. */
export function readTransaction(unsigned: Buffer): EvmTransaction {
    const isTyped = unsigned[0] === eip1559;
    const [fields, ...more] = decodeRlp(isTyped ? unsigned.subarray(1) : unsigned);
    if (!Array.isArray(fields) || fields.length !== 9 || more.length > 0) throw new SyntaxError('expected a list of nine fields');
    const places = isTyped ? [0, 1, 3, 4, 5, 6, 7] : [6, 0, 1, 2, 3, 4, 5];
    const [chain, nonce, price, gas, to, value, data] = places.map((place) => bytesOf(fields[place]));
    return {
        chain: `eip155:${toBigInt(chain!)}`,
        nonce: Number(toBigInt(nonce!)),
        to: toHex(to!),
        value: toBigInt(value!),
        data: toHex(data!),
        hasAccessList: isTyped && fields[8]!.length > 0,
        fee: toBigInt(price!) * toBigInt(gas!),
    };
}

function bytesOf(field: Rlp | undefined): Buffer {
    if (!Buffer.isBuffer(field)) throw new SyntaxError('expected a byte string');
    return field;
}

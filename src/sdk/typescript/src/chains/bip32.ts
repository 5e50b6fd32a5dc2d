import { createBase58check } from '@scure/base';
import { HDKey } from '@scure/bip32';
import { sha256 } from '../encoding/bytes.js';

export const hardened = 2 ** 31;

export interface PublicNode {
    publicKey: Buffer;
    chainCode: Buffer;
}

export interface ExtendedKey extends PublicNode {
    /** The 78 bytes of BIP-32. */
    bytes: Buffer;
}

export function readExtendedKey(bytes: Buffer): ExtendedKey {
    if (bytes.length !== 78) throw new RangeError('an extended key has 78 bytes');
    return { bytes, chainCode: bytes.subarray(13, 45), publicKey: bytes.subarray(45) };
}

export const fromXpub = (text: string): ExtendedKey => readExtendedKey(Buffer.from(createBase58check(sha256).decode(text)));

export function stepsOf(path: string): number[] {
    if (!/^m(\/\d+'?)*$/.test(path)) throw new SyntaxError("expected a path such as m/44'/60'/0'");
    const steps = path.split('/').slice(1);
    return steps.map((step) => parseInt(step, 10) + (step.endsWith("'") ? hardened : 0));
}

export function derive({ publicKey, chainCode }: PublicNode, steps: number[]): PublicNode {
    const child = steps.reduce((parent, step) => parent.deriveChild(step), new HDKey({ publicKey, chainCode }));
    return { publicKey: Buffer.from(child.publicKey!), chainCode: Buffer.from(child.chainCode!) };
}

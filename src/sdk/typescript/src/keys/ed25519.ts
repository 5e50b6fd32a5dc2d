// A shared Ed25519 key and its children (src/core/VaultGrid.Protocols/Frost/SPEC.md).
import { createHmac } from 'node:crypto';
import { ed25519 } from '@noble/curves/ed25519.js';
import { hardened, type PublicNode } from '../chains/bip32.js';
import { tagged, toBigInt } from '../encoding/bytes.js';
import { u32, u8, WireReader } from '../encoding/wire.js';

/** The public key and chain code in a key's certified version. Only the fingerprint of its creation record vouches for them. */
export function rootOf(certified: Buffer): PublicNode {
    const version = new WireReader(new WireReader(certified).bytes());
    version.fixed(tagged('key-version').length + 32 + 4); // tag, key, number
    version.list(() => version.hash()); // the version before
    version.hash(); // ceremony
    version.list(() => [version.node(), version.hash()]); // holders
    version.u8(); // f
    const [shared, publicKey] = [new WireReader(version.bytes()), version.bytes()];
    shared.u8(); // encoding
    shared.bytes(); // group
    shared.fixed(1 + 1 + 4); // n, f, version
    return { publicKey, chainCode: shared.fixed(32) };
}

export function childOf({ publicKey, chainCode }: PublicNode, step: number): PublicNode {
    if (step >= hardened) throw new RangeError('a key in shares has no hardened steps');
    const hash = (kind: number): Buffer => createHmac('sha512', chainCode).update(u8(kind)).update(publicKey).update(u32(step)).digest();
    const { Point } = ed25519;
    const offset = Point.Fn.create(toBigInt(hash(1).reverse()));
    const child = Point.fromBytes(publicKey).add(Point.BASE.multiplyUnsafe(offset));
    return { publicKey: Buffer.from(child.toBytes()), chainCode: hash(2).subarray(0, 32) };
}

// An enclave's statement of its state (docs/reference/formats.md, "State").
import { hashOf, tagged, toHex } from '../encoding/bytes.js';
import { WireReader } from '../encoding/wire.js';

const standings = ['held', 'released', 'deleted', 'missing'] as const;

export interface StatedKey {
    hash: string;
    birth: { keyId: string; kind: string; fingerprint: string; policy: string; request: string };
    standing: (typeof standings)[number] | undefined;
    policy: { hash: string; number: number };
    clusters: string[];
    /** How many sign together: f + 1 for a shared key. */
    needed: number;
    holders: string[];
}

export interface StateStatement {
    node: string;
    query: { nonce: string; key?: string; path: string };
    admins: string;
    membership: string;
    root: string;
    key?: StatedKey;
    /** The 78 bytes of BIP-32 at the query's path, or none. */
    extendedKey: Buffer;
}

export function readStateStatement(bytes: Buffer): StateStatement {
    const reader = new WireReader(bytes);
    const tag = tagged('state');
    if (!reader.fixed(tag.length).equals(tag)) throw new SyntaxError('it does not start with its tag');
    const node = reader.node();
    const query = { nonce: toHex(reader.bytes()), key: reader.u8() ? reader.hash() : undefined, path: reader.bytes().toString() };
    reader.u64(); // time
    const [admins, membership, root] = [reader.hash(), reader.hash(), reader.hash()];
    reader.list(() => [reader.hash(), reader.u64()]); // revocation lists
    const key = reader.u8() ? readKey(reader) : undefined;
    const extendedKey = reader.bytes();
    if (!reader.isAtEnd) throw new SyntaxError('bytes follow its end');
    return { node, query, admins, membership, root, key, extendedKey };
}

function readKey(reader: WireReader): StatedKey {
    const birth = reader.bytes();
    const standing = standings[reader.u8()];
    const policy = { hash: reader.hash(), number: reader.u64() };
    const clusters = reader.list(() => String(reader.u32()));
    const needed = reader.u32();
    reader.hash(); // shares
    const holders = reader.list(() => reader.node());
    reader.bytes(); // public key
    const record = JSON.parse(birth.toString()) as StatedKey['birth'];
    return { hash: hashOf('birth-record', birth), birth: record, standing, policy, clusters, needed, holders };
}

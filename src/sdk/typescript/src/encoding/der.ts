// Just enough DER for what Node.js doesn't read: a certificate's policy, and revocation lists.
import { toBigInt } from './bytes.js';
import { WireReader } from './wire.js';

export interface Der {
    tag: number;
    content: Buffer;
    /** With tag and length, as it was signed. */
    whole: Buffer;
}

/** The values that follow each other in these bytes. */
export function values(bytes: Buffer): Der[] {
    const found = [];
    for (const reader = new WireReader(bytes); !reader.isAtEnd;) {
        const head = reader.fixed(2);
        const longLength = reader.fixed(head[1]! < 0x80 ? 0 : head[1]! - 0x80);
        const content = reader.fixed(head[1]! < 0x80 ? head[1]! : Number(toBigInt(longLength)));
        found.push({ tag: head[0]!, content, whole: Buffer.concat([head, longLength, content]) });
    }
    return found;
}

/** The members of a constructed value, or of the one that a path of places leads to. */
export function members(value: Der, ...path: number[]): Der[] {
    return path.reduce((found, place) => values(found[place]!.content), values(value.content));
}

export function oid({ content }: Der): string {
    const arcs = [];
    let arc = 0n;
    for (const byte of content) {
        arc = (arc << 7n) | BigInt(byte & 0x7f);
        if (byte >= 0x80) continue;
        arcs.push(arc);
        arc = 0n;
    }
    const [first = 0n, ...rest] = arcs;
    return (first < 80n ? [first / 40n, first % 40n, ...rest] : [2n, first - 80n, ...rest]).join('.');
}

/** The value of an extension, in the explicit tag that holds a certificate's or a list's extensions. */
export function extension(extensions: Der, id: string): Der {
    const found = members(extensions, 0)
        .map((each) => members(each))
        .find(([name]) => oid(name!) === id);
    return values(found!.at(-1)!.content)[0]!;
}

export function time({ content }: Der): number {
    const digits = content.toString().padStart(15, '20');
    return Date.parse(digits.replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z'));
}

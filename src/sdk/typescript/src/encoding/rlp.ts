import { toBigInt } from './bytes.js';
import { WireReader } from './wire.js';

export type Rlp = Buffer | Rlp[];

/** The items that follow each other in these bytes. Enclaves refuse what isn't canonical, so that isn't checked here. */
export function decodeRlp(bytes: Buffer): Rlp[] {
    const items = [];
    for (const reader = new WireReader(bytes); !reader.isAtEnd;) {
        const first = reader.u8();
        if (first < 0x80) {
            items.push(Buffer.of(first));
            continue;
        }
        const short = first & 0x3f;
        const content = reader.fixed(short <= 55 ? short : Number(toBigInt(reader.fixed(short - 55))));
        items.push(first < 0xc0 ? content : decodeRlp(content));
    }
    return items;
}

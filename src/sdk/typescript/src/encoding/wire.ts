// The fields of binary documents (docs/reference/formats.md, "Notation").
import { toHex } from './bytes.js';

export const u8 = (value: number): Buffer => Buffer.of(value);

export function u32(value: number): Buffer {
    const field = Buffer.alloc(4);
    field.writeUInt32BE(value);
    return field;
}

export function u64(value: number): Buffer {
    const field = Buffer.alloc(8);
    field.writeBigUInt64BE(BigInt(value));
    return field;
}

export const bytes = (value: Uint8Array): Buffer => Buffer.concat([u32(value.length), value]);

export const text = (value: string): Buffer => bytes(Buffer.from(value));

export const list = (items: Uint8Array[]): Buffer => Buffer.concat([u32(items.length), ...items]);

/** Reads fields in order, and throws where the bytes end too soon. */
export class WireReader {
    constructor(private rest: Buffer) {}

    get isAtEnd(): boolean {
        return this.rest.length === 0;
    }

    fixed(length: number): Buffer {
        if (length > this.rest.length) throw new RangeError('the bytes end too soon');
        const field = this.rest.subarray(0, length);
        this.rest = this.rest.subarray(length);
        return field;
    }

    u8(): number {
        return this.fixed(1).readUInt8();
    }

    u32(): number {
        return this.fixed(4).readUInt32BE();
    }

    u64(): number {
        return Number(this.fixed(8).readBigUInt64BE());
    }

    hash(): string {
        return toHex(this.fixed(32));
    }

    node(): string {
        return `${this.u32()}/${this.u32()}`;
    }

    bytes(): Buffer {
        return this.fixed(this.u32());
    }

    list<T>(item: () => T): T[] {
        const items = [];
        for (let left = this.u32(); left > 0; left--) items.push(item());
        return items;
    }
}

// What a screener judges and signs (docs/reference/formats.md, "Screening").
import { regtestAddressOf } from '../chains/bitcoin.js';
import { hashOf } from '../encoding/bytes.js';
import { WireReader } from '../encoding/wire.js';

const kinds = ['payment', 'inquiry', 'deposit'] as const;

/** One thing that a signature lets happen, or the transfer of a deposit. */
export interface SheetLine {
    /** As in rules: `transfer`, `allowance`, `call` and so on. */
    kind: string;
    chain: string;
    /** The payee, spender or new owner. */
    beneficiary?: string;
    /** `coin`, or a token's contract. */
    asset?: string;
    /** In smallest units; left out for everything there is. */
    amount?: bigint;
    /** Whose assets they are, where the signed bytes name an account. */
    source?: string;
    contract?: string;
    /** A hash of the calls' data. */
    calls: string;
}

/** An enclave makes a payment's sheet anew from the bytes that it signs, so a false one gets no signature. */
export interface Sheet {
    hash: string;
    /** An inquiry is a payment that has no nonce yet. */
    kind: (typeof kinds)[number];
    key: string;
    paths: string[];
    /** What lets it happen only once, such as its nonce or coins. */
    uses: string[];
    lines: SheetLine[];
    /** The addresses to check: a deposit's senders, and every address that a payment names; on Bitcoin's test networks in both spellings. */
    parties: string[];
    /** True where somebody may gain, or have paid, who is not among the parties. */
    hasUnknownParty: boolean;
}

// An output without an address, such as to a bare public key.
const isToScript = (line: SheetLine): boolean => line.beneficiary?.startsWith('script ') ?? false;

const hasUnknownParty = (line: SheetLine): boolean => line.kind === 'call' || isToScript(line) || (!line.beneficiary && line.amount !== 0n);

function partiesOf(line: SheetLine): string[] {
    const payee = isToScript(line) || line.beneficiary === 'self' ? undefined : line.beneficiary;
    const twin = payee?.startsWith('tb1') ? regtestAddressOf(payee) : undefined;
    return [payee, twin, line.source, line.contract].filter((address) => address !== undefined);
}

export function readSheet(bytes: Buffer): Sheet {
    const reader = new WireReader(bytes);
    const text = (): string => reader.bytes().toString();
    const optional = (): string | undefined => text() || undefined;
    const line = (): SheetLine => {
        const [kind, chain, beneficiary, asset, digits] = [text(), text(), optional(), optional(), optional()];
        const amount = digits === undefined ? undefined : BigInt(digits);
        return { kind, chain, beneficiary, asset, amount, source: optional(), contract: optional(), calls: reader.hash() };
    };

    const [version, kind] = [reader.u8(), kinds[reader.u8()]];
    if (version !== 1 || !kind) throw new RangeError('it is of an unknown version or kind');
    const [key, paths, uses, lines, senders] = [reader.hash(), reader.list(text), reader.list(text), reader.list(line), reader.list(text)];
    if (!reader.isAtEnd) throw new RangeError('bytes follow its end');

    return {
        hash: hashOf('screening-sheet', bytes),
        kind,
        key,
        paths,
        uses,
        lines,
        parties: kind === 'deposit' ? senders.filter(Boolean) : [...new Set(lines.flatMap(partiesOf))],
        hasUnknownParty: kind === 'deposit' ? senders.length === 0 || senders.includes('') : lines.some(hasUnknownParty),
    };
}

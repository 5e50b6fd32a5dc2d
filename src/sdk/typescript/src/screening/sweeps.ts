// A screener's check of a sweep. It believes the sheet, which enclaves make anew, signatures, and its own book.
import type { SweepEvidence } from '../api.js';
import { fromHex, hashOf } from '../encoding/bytes.js';
import { failClosed, unverified } from '../errors.js';
import { type ClearingPolicy, isCleared } from './clearance.js';
import { readSheet, type Sheet } from './sheet.js';
import type { SweepBook } from './sweep-book.js';

/** Of a sweep's sheet: the enclaves' policy, and whether they make sure that only the key's own addresses are paid. */
export function sweepMarkOf({ kind, uses }: Sheet): { policy: string; staysInKey: boolean } | undefined {
    const [word, payee, policy] = uses.at(-1)?.split('/') ?? [];
    return kind === 'payment' && word === 'sweep' && policy ? { policy, staysInKey: payee === 'own' } : undefined;
}

/** Throws for a sweep that moves more than was cleared. Any other is then in the book. */
export function admitSweep(sheet: Sheet, evidence: SweepEvidence | undefined, book: SweepBook): void {
    const mark = sweepMarkOf(sheet);
    if (!mark) return;
    if (!evidence || hashOf('policy', fromHex(evidence.policy)) !== mark.policy)
        throw unverified("the grid doesn't show the policy that the sweep names");
    const cleared = failClosed("a sweep's evidence", () => clearedOf(sheet.key, evidence));
    const uses = sheet.uses.slice(0, -1);

    // The chain itself lets a coin be spent once. Every other use has a slash.
    if (uses.every((use) => !use.includes('/') && cleared.some((deposit) => deposit.uses[1] === use))) return;

    const nonce = /^[^/]+\/nonce\/(\d+)$/.exec(uses[0]!)?.[1];
    const moved = sheet.lines[0];
    const isSingle = [uses, sheet.paths, sheet.lines].every((list) => list.length === 1);
    if (!nonce || !isSingle || moved?.kind !== 'transfer' || moved.source || moved.amount === undefined) throw uncovered();
    const cover = new Map(
        cleared
            .filter(({ paths, lines: [paid] }) => paths[0] === sheet.paths[0] && paid!.chain === moved.chain && paid!.asset === moved.asset)
            .map((deposit) => [placeOf(deposit), deposit.lines[0]!.amount ?? 0n]),
    );
    if ([...cover.values()].reduce((all, one) => all + one, 0n) < moved.amount) throw uncovered();
    book.enter(sheet, BigInt(nonce), cover);
}

const uncovered = (): Error => unverified('the sweep is no plain transfer of deposits that were cleared or released');

// What makes a deposit one: its place on the chain, whatever id the silo gives it. One that only a balance shows has none.
const placeOf = ({ uses: [id, place] }: Sheet): string => (place!.startsWith('/') ? id! : place!.toUpperCase());

function clearedOf(key: string, evidence: SweepEvidence): Sheet[] {
    const policy = JSON.parse(fromHex(evidence.policy).toString()) as ClearingPolicy;
    return evidence.deposits.flatMap((deposit) => {
        const sheet = readSheet(fromHex(deposit.sheet));
        const isDeposit = sheet.kind === 'deposit' && sheet.paths.length === 1 && sheet.uses.length === 2 && sheet.lines.length === 1;
        return isDeposit && sheet.key === key && isCleared(policy, sheet.hash, deposit.verdicts) ? [sheet] : [];
    });
}

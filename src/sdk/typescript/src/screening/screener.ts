import { setTimeout as sleep } from 'node:timers/promises';
import type { ScreeningStatus } from '../api.js';
import { fromHex } from '../encoding/bytes.js';
import { failClosed, unverified } from '../errors.js';
import { type Rest, route } from '../rest.js';
import { type Identity, nameOf } from '../tls/identity.js';
import { readSheet, type Sheet } from './sheet.js';
import { SweepBook } from './sweep-book.js';
import { admitSweep, sweepMarkOf } from './sweeps.js';
import { signVerdict } from './verdict.js';
import { WaitingCases } from './waiting.js';

const [atOnce, poll, pause, reasonLimit] = [32, 200, 5000, 200];

// The payment's own verdict is dated anew, so this adds to its life.
const inquiryLife = 10 * 60_000;

/** A refusal ends a payment, and keeps a deposit held: name the address in its reason. After `later` the screener is asked again. */
export type ScreeningAnswer = { verdict: 'clear'; reason?: string } | { verdict: 'refuse'; reason: string } | { verdict: 'later' };

/** Judge the sheet, which is what the verdict signs. The status is the grid's word: account, payment, purpose, deposit. */
export type Judge = (sheet: Sheet, status: ScreeningStatus) => ScreeningAnswer | Promise<ScreeningAnswer>;

export interface ScreenerOptions {
    signal?: AbortSignal;
    /** Where it notes the sweeps that it has cleared. Without it, a hostile silo can use old clearances once more after each restart. */
    bookDirectory?: string;
    /** Hears why a verdict was not given, or the grid was not read. That is tried again after a few seconds. Default: `console.error`. */
    onTrouble?: (error: unknown) => void;
}

/** Follows what waits for this client's verdict on one key (docs/build/screening.md). Several may run at once, with one `bookDirectory`. */
export class Screener {
    private readonly path: string;
    private readonly name: string;

    // Each cleared inquiry clears its own payment once: a provider is asked once, and one answer gets no second signature.
    private inquiries: { hash: string; does: string; answer: ScreeningAnswer; at: number }[] = [];
    private judging = 0;
    private book = new SweepBook();

    /** @internal */
    constructor(
        private readonly rest: Rest,
        private readonly identity: Identity,
        cluster: string,
        private readonly key: string,
    ) {
        this.path = route`/clusters/${cluster}/screenings/${key}`;
        this.name = nameOf(identity);
    }

    /** Answers until the signal ends it. `judge` runs for up to 32 sheets at a time, and may be asked about a payment again. */
    async run(judge: Judge, { signal, bookDirectory, onTrouble = console.error }: ScreenerOptions = {}): Promise<void> {
        if (bookDirectory) this.book = new SweepBook(bookDirectory);
        const rest = (time: number): Promise<unknown> => sleep(time, undefined, { signal }).catch(() => undefined);
        const [begun, ended] = [new Set<string>(), [] as string[]];
        const answered: string[] = [];
        const waiting = new WaitingCases((after) => this.rest.get(this.path, { after, limit: 100 }));
        while (!signal?.aborted) {
            // Before the listing, which may still have a sheet whose verdict is on its way.
            for (const id of ended.splice(0)) begun.delete(id);
            waiting.forget(new Set(answered.splice(0)));
            try {
                for (const status of await waiting.list()) {
                    if (begun.has(status.id) || !this.isAsked(status)) continue;
                    const answering = this.begin(status, judge);
                    if (!answering) continue;
                    begun.add(status.id);
                    void answering
                        .catch((error: unknown) => void onTrouble(error))
                        .then((isAnswered) => (isAnswered ? answered.push(status.id) : rest(pause)))
                        .finally(() => ended.push(status.id));
                }
            } catch (error) {
                onTrouble(error);
                await rest(pause);
            }
            await rest(poll);
        }
    }

    // A deposit may have been held under an earlier policy, for another screener.
    private isAsked({ deposit, screeners, verdicts }: ScreeningStatus): boolean {
        return (!!deposit || screeners.includes(this.name)) && verdicts.every((verdict) => verdict.by !== `client/${this.name}`);
    }

    // Undefined where the judge has no room now. A payment that has its nonce never waits for that.
    private begin(status: ScreeningStatus, judge: Judge): Promise<boolean> | undefined {
        let sheet: Sheet;
        try {
            sheet = failClosed(`the sheet ${status.id}`, () => readSheet(fromHex(status.sheet)));
            if (sheet.key !== this.key) throw unverified(`the sheet ${status.id} is of another key`);
        } catch (error) {
            return Promise.reject(error);
        }
        if (sweepMarkOf(sheet)?.staysInKey) return this.sign(sheet, status, { verdict: 'clear', reason: 'a sweep of cleared deposits' });
        const earlier = this.takeInquiry(sheet, status);
        if (earlier) return this.sign(sheet, status, earlier);
        if (this.judging >= atOnce) return undefined;
        this.judging++;
        return (async () => judge(sheet, status))()
            .finally(() => this.judging--)
            .then((answer) => this.sign(sheet, status, answer));
    }

    private takeInquiry(sheet: Sheet, status: ScreeningStatus): ScreeningAnswer | undefined {
        this.inquiries = this.inquiries.filter((one) => Date.now() - one.at <= inquiryLife);
        const does = doesOf(sheet, status);
        const place = sheet.kind === 'payment' ? this.inquiries.findIndex((one) => one.does === does) : -1;
        return place < 0 ? undefined : this.inquiries.splice(place, 1)[0]!.answer;
    }

    private async sign(sheet: Sheet, status: ScreeningStatus, answer: ScreeningAnswer): Promise<boolean> {
        if (answer?.verdict === 'later') return false;
        if (answer?.verdict !== 'clear' && answer?.verdict !== 'refuse') throw new TypeError("a verdict is 'clear', 'refuse' or 'later'");
        const clears = answer.verdict === 'clear';
        if (clears) admitSweep(sheet, status.sweep, this.book);
        if (clears && sheet.kind === 'inquiry')
            this.inquiries = this.inquiries
                .filter((one) => one.hash !== sheet.hash)
                .concat({ hash: sheet.hash, does: doesOf(sheet, status), answer, at: Date.now() });

        const reason = plain(answer.reason ?? '') || (clears ? '' : 'no reason was given');
        await this.rest.post(`${this.path}/verdicts`, signVerdict(this.identity, sheet.hash, { clears, reason }));
        return true;
    }
}

/** @internal */
export const doesOf = ({ paths, lines }: Sheet, { account, payment }: ScreeningStatus): string =>
    JSON.stringify([account, payment, paths, lines.map((line) => ({ ...line, amount: `${line.amount}` }))]);

// A provider's words must not keep a refusal from counting.
const plain = (reason: string): string =>
    String(reason)
        .replace(/\s/gu, ' ')
        .replace(/[\p{C}\p{M}\p{Default_Ignorable_Code_Point}\u2800\u{10000}-\u{10ffff}]/gu, '?')
        .trim()
        .slice(0, reasonLimit);

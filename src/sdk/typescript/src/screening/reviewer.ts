import type { ScreeningStatus } from '../api.js';
import { fromHex } from '../encoding/bytes.js';
import { failClosed, unverified, VaultGridError } from '../errors.js';
import { type Rest, route } from '../rest.js';
import type { Identity } from '../tls/identity.js';
import type { Page, PageQuery } from '../wallet/wallet.js';
import { doesOf } from './screener.js';
import { readSheet, type Sheet } from './sheet.js';
import { signVerdict } from './verdict.js';

/** `clear` also lifts a freeze. Only deposits are blocked or frozen. */
export type ReviewDecision = 'clear' | 'refuse' | 'block' | 'freeze';

// Rules may block refused dust at once.
const outcomes = { clear: ['cleared'], refuse: ['refused', 'blocked'], block: ['blocked'], freeze: ['frozen'] };

const nameOf = ({ id, deposit, account, payment }: ScreeningStatus): string => deposit?.id ?? (payment ? `${account}/${payment}` : id);

/** Signs the decisions of a person whom a key's rules name behind `cases reviewed by` (docs/build/screening.md). */
export class Reviewer {
    private readonly path: string;

    /** @internal */
    constructor(
        private readonly rest: Rest,
        private readonly identity: Identity,
        cluster: string,
        private readonly key: string,
    ) {
        this.path = route`/clusters/${cluster}/screenings/${key}`;
    }

    /** The cases that wait, or are in another state, oldest first. */
    list(query: PageQuery & { state?: string } = {}): Promise<Page<ScreeningStatus>> {
        return this.rest.get(this.path, { ...query });
    }

    /** A case in any state, by its id, a deposit's id, or `ACCOUNT/PAYMENT`. */
    async find(name: string): Promise<ScreeningStatus | undefined> {
        const { items } = await this.rest.get<Page<ScreeningStatus>>(this.path, { case: name });
        return items.find((one) => one.id === name || nameOf(one) === name);
    }

    /** What a decision signs. Show the person this: all else of a case is the grid's word. */
    sheetOf(status: ScreeningStatus): Sheet {
        const sheet = failClosed(`the sheet ${status.id}`, () => readSheet(fromHex(status.sheet)));
        const isDeposit = sheet.kind === 'deposit';
        const isOfItsKind = status.deposit ? isDeposit && sheet.uses.includes(`deposit/${status.deposit.id}`) : !isDeposit;
        if (!isOfItsKind || sheet.key !== this.key || sheet.hash !== status.id)
            throw unverified(`the sheet is not of this key's case ${status.id}`);
        return sheet;
    }

    /** Throws `state.conflict` where somebody else decided otherwise first. Clearing an inquiry also clears its payment for one nonce. */
    async decide(status: ScreeningStatus, decision: ReviewDecision, reason: string): Promise<ScreeningStatus> {
        if (!Object.hasOwn(outcomes, decision)) throw new TypeError("a decision is 'clear', 'refuse', 'block' or 'freeze'");
        const sheet = this.sheetOf(status);
        const decided = await this.sign(status, decision, reason);
        if (decision !== 'clear' || sheet.kind !== 'inquiry') return decided;

        const placed = await this.find(nameOf(status));
        if (!placed || placed.id === status.id)
            throw new VaultGridError('screening.waits', 'it could take no nonce now: clear it once more when it is back in the queue');

        // One nonce and no other use: a decision on a payee must not pass for one on a sweep.
        const payment = this.sheetOf(placed);
        if (payment.uses.length !== 1 || doesOf(payment, placed) !== doesOf(sheet, status))
            throw unverified('the payment does something else than the inquiry that you cleared');
        return this.sign(placed, decision, reason);
    }

    private async sign({ id, freeze }: ScreeningStatus, decision: ReviewDecision, reason: string): Promise<ScreeningStatus> {
        const measure = decision === 'block' || decision === 'freeze' ? decision : undefined;
        const verdict = signVerdict(this.identity, id, { clears: decision === 'clear', reason, measure, freeze });
        const after = await this.rest.post<ScreeningStatus>(`${this.path}/verdicts`, verdict);
        if (!outcomes[decision].includes(after.state))
            throw new VaultGridError('state.conflict', `the case is ${after.state}, and stays so`);
        return after;
    }
}

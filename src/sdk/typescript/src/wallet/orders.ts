import type * as api from '../api.js';
import { coinsOf } from '../chains/bitcoin.js';
import { fromHex, sha256, tagged, toHex } from '../encoding/bytes.js';
import { failClosed, hasCode, unverified, VaultGridError } from '../errors.js';
import { type Rest, route } from '../rest.js';
import { signStatement } from '../tls/certificates.js';
import type { Identity } from '../tls/identity.js';
import type { Accounts } from '../verification/accounts.js';
import { isName, isSameAmount, placeOf, tokenOf, trimmed, type Wanted, wantedOf } from './payment-check.js';
import { policyOf } from './policy.js';
import { RequestCheck, type SignRequest, type Terms } from './request-check.js';

/** An answer whose request was compared with the order. */
export type Compared<T> = T & Findings;

interface Findings {
    /** The hash of the request that waits for approvals. Tell it to approvers: a relay may show them another under the same id. */
    requestHash?: string;
    /** Bitcoin: the coins that this request spends. Store them for `EventVerifier.verifyPayment`. */
    coins?: string[];
}

interface Asked {
    account: string;
    requestId: string;
    /** True where a transaction waits for its signature. */
    waits: boolean;
    /** True where that replaces one that is signed. */
    isReplacement?: boolean;
}

type Compare = (check: RequestCheck, request: SignRequest, document: Buffer) => void;

const ended = ['final', 'reverted', 'cancelled', 'dropped'];

// A payout in Bitcoin shows no bytes unless it is its batch's first.
const waits = ({ state, unsigned, transactions }: api.PaymentStatus): boolean =>
    state === 'unsigned' || unsigned !== undefined || (!ended.includes(state) && !transactions.at(-1)?.hash);

const cancels = (payment: api.PaymentStatus): boolean => payment.state !== 'unsigned' && payment.transactions.at(-1)?.cancels === true;

/**
 * Orders payments, and verifies that the request which the wallet files pays just what was ordered. Approvers don't know customers'
 * addresses, so only the one who has the order can tell.
 */
export class Orders {
    private readonly checks = new Map<string, RequestCheck>();

    constructor(
        private readonly rest: Rest,
        private readonly identity: Identity,
        private readonly accounts: Accounts,
    ) {}

    async send(account: string, order: api.PaymentOrder): Promise<Compared<api.PaymentStatus>> {
        order = { ...order, givesWay: order.givesWay ?? true };
        const payment = await this.rest.post<api.PaymentStatus>(route`/wallet/accounts/${account}/payments`, order);
        const isFirst = payment.state === 'unsigned';

        // Its request pays others too, of whom this order says nothing.
        if (isFirst && payment.batch)
            throw new VaultGridError(
                'wallet.conflict',
                `'${order.id}' is a payout of batch '${payment.batch}', which waits: repeat that batch`,
            );
        const feeCeiling = waits(payment) ? ((isFirst ? order.feeCeiling : undefined) ?? payment.feeCeiling) : undefined;
        const mayGiveWay = isFirst ? order.givesWay : !waits(payment);
        const terms = { feeCeiling, mayFillGaps: !isFirst || order.fillGaps === true, mayGiveWay, nonce: payment.nonce };
        const withdrawal = route`/wallet/accounts/${account}/payments/${order.id}/cancel`;
        const compared = await this.verified(`payment '${order.id}'`, payment, withdrawal, () => {
            checkAnswer(order, payment);
            return this.comparePayment(account, order.id, payment, order, terms);
        });

        // A payout's request, and a cancellation, are compared with what the grid shows.
        return payment.batch !== undefined || cancels(payment) ? compared : this.tellApprovers(compared);
    }

    async sendBatch(account: string, order: api.BatchOrder): Promise<Compared<api.BatchStatus>> {
        const batch = await this.rest.post<api.BatchStatus>(route`/wallet/accounts/${account}/batches`, order);
        const withdrawal = route`/wallet/accounts/${account}/batches/${order.id}/cancel`;
        const compared = await this.verified(`batch '${order.id}'`, batch, withdrawal, () => {
            const ordered = new Map(order.payouts.map((payout) => [payout.id, payout]));
            const shown = new Map(batch.payouts.map((payout) => [payout.id, payout]));
            if (batch.account !== account || batch.id !== order.id) throw unverified('the grid answered for another batch');
            for (const payout of batch.payouts) checkAnswer(ordered.get(payout.id), payout);

            const waits = [batch, ...batch.payouts].some((each) => each.state === 'unsigned');
            const terms = {
                feeCeiling: waits ? (order.feeCeiling ?? batch.feeCeiling) : undefined,
                mayFillGaps: !waits || order.fillGaps === true,
                nonces: order.payouts.map((payout) => shown.get(payout.id)?.nonce),
            };
            return this.compare({ account, requestId: batch.requestId, waits }, (check, request, document) => {
                const wanted = order.payouts.map((payout) => transferOf(check, payout, shown.get(payout.id)?.to, batch.coin));
                check.compare(request, document, wanted, terms, true);
            });
        });
        return this.tellApprovers(compared);
    }

    /** A new request must pay what the payment paid before, or nobody if it cancels. */
    async replace(
        account: string,
        id: string,
        how: 'speed-up' | 'cancel',
        order: api.ReplacementOrder,
    ): Promise<Compared<api.PaymentStatus>> {
        const path = route`/wallet/accounts/${account}/payments/${id}`;
        const before = await this.rest.get<api.PaymentStatus>(path);
        const payment = await this.rest.post<api.PaymentStatus>(`${path}/${how}`, order);
        return this.verifiedReplacement(account, id, before, payment, order, how === 'cancel' || cancels(before));
    }

    async cancelBatch(account: string, id: string, order: api.ReplacementOrder): Promise<api.BatchStatus> {
        const batch = await this.rest.post<api.BatchStatus>(route`/wallet/accounts/${account}/batches/${id}/cancel`, order);
        const replaced = order.freeId || order.giveUp ? [] : batch.payouts.filter((payout) => ['signed', 'sent'].includes(payout.state));

        // In Bitcoin all have one hash, and the first has the transaction.
        for (const payout of replaced.filter((one, place) => replaced.findIndex((other) => other.hash === one.hash) === place)) {
            const payment = await this.rest.get<api.PaymentStatus>(route`/wallet/accounts/${account}/payments/${payout.id}`);
            await this.verifiedReplacement(account, payout.id, payment, payment, order, true);
        }
        return batch;
    }

    private async verifiedReplacement(
        account: string,
        id: string,
        before: api.PaymentStatus,
        payment: api.PaymentStatus,
        order: api.ReplacementOrder,
        isCancellation: boolean,
    ): Promise<Compared<api.PaymentStatus>> {
        const compared = await this.verified(`payment '${id}'`, payment, undefined, async () => {
            if (!waits(payment)) return undefined;
            if ((['to', 'amount', 'asset', 'nonce'] as const).some((member) => payment[member] !== before[member]))
                throw unverified(`it now pays ${payment.amount} ${payment.asset} to ${payment.to}, at nonce ${payment.nonce}`);
            if (cancels(payment) !== isCancellation) throw unverified(`what waits is ${isCancellation ? 'no' : 'a'} cancellation`);
            const terms = { feeCeiling: order.feeCeiling ?? before.feeCeiling, mayFillGaps: false, nonce: payment.nonce };
            return this.comparePayment(account, id, payment, undefined, terms);
        });

        // That a cancellation pays nobody needs no order. Whom a speed-up has to pay is the grid's word.
        return isCancellation ? this.tellApprovers(compared) : compared;
    }

    // Only for a request that was compared with the caller's own words. One that merely matches the grid's answer may be a relay's.
    private async tellApprovers<T extends { requestId?: string }>(compared: Compared<T>): Promise<Compared<T>> {
        if (!compared.requestHash) return compared;
        const signature = signStatement(this.identity.key, tagged('compared', fromHex(compared.requestHash)));
        const comparison = { certificate: toHex(this.identity.certificate.raw), signature: toHex(signature) };

        // The order stands without it, and earlier grids take none.
        await this.rest.post(route`/requests/${compared.requestId!}/comparisons`, comparison).catch(() => undefined);
        return compared;
    }

    private async comparePayment(
        account: string,
        id: string,
        payment: api.PaymentStatus,
        order: api.PaymentOrder | undefined,
        terms: Terms,
    ) {
        const { requestId, state, batch } = payment;
        if (payment.account !== account || payment.id !== id) throw unverified('the grid answered for another payment');
        if (!waits(payment) && (!requestId || batch || state === 'dropped')) return undefined;

        // Whoever signs a transaction without a request compares it then.
        if (!requestId) {
            if (
                state === 'unsigned' &&
                !order?.callerSigns &&
                (await this.accountOf(account).then((it) => this.accounts.verify(account, it))).key
            )
                throw new VaultGridError(
                    'wallet.conflict',
                    `payment '${id}' has no request, and waits for an own call: repeat it as one, or cancel it`,
                );
            return undefined;
        }

        // In Bitcoin a payout's replacement pays the whole batch, and only the first payout shows its ceiling.
        const isShared = batch !== undefined && payment.nonce === undefined;
        const whole = isShared ? await this.rest.get<api.BatchStatus>(route`/wallet/accounts/${account}/batches/${batch}`) : undefined;
        if (whole)
            checkAnswer(
                whole.payouts.find((payout) => payout.id === id),
                payment,
            );
        if (whole && terms.feeCeiling === '0') terms = { ...terms, feeCeiling: whole.feeCeiling };
        const asked = { account, requestId, waits: waits(payment), isReplacement: waits(payment) && state !== 'unsigned' };
        return this.compare(asked, (check, request, document) => {
            const pays = (wanted: Wanted[]) => check.compare(request, document, wanted, terms);
            if (cancels(payment)) {
                try {
                    return pays([]);
                } catch (error) {
                    // Once a cancellation is signed, the request that the payment names is its own or the first.
                    if (asked.waits) throw error;
                }
            }
            if (whole) return pays(whole.payouts.map((payout) => transferOf(check, payout, payout.to, whole.coin)));
            pays(wantedOf(payment, order && { ...order, to: check.addressOf(order.to, payment.to) }, check.tokens));
        });
    }

    /** Fetches a request, and has it compared. Answers findings if it waits for approvals. */
    private async compare(asked: Asked, compare: Compare): Promise<Findings | undefined> {
        // What is signed stays so when its request is forgotten, its key deleted or its policy replaced.
        const lacking = (cause: unknown): undefined => {
            if (!(cause instanceof VaultGridError)) throw cause;
            if (!asked.waits) return undefined;
            if (hasCode(cause, 'grid.unverified')) throw cause;
            const detail = `request ${asked.requestId} can't be compared with its order, so have nobody approve it yet: ${cause.message}`;
            throw new VaultGridError('grid.unavailable', detail);
        };
        const filed = await this.rest.get<api.RequestStatus>(route`/requests/${asked.requestId}`).catch(lacking);

        // A replacement under the first approvals has no request of its own, and enclaves compare it with what was approved.
        if (!filed || (asked.isReplacement && filed.state === 'done')) return undefined;
        const request = failClosed('its request', () => {
            const read = JSON.parse(fromHex(filed.request!).toString()) as SignRequest;
            if (read.action !== 'sign' || read.requestId !== asked.requestId)
                throw unverified("the grid shows no request to sign under its request's id");
            return read;
        });
        if (asked.isReplacement && request.batch) return undefined;
        const check = await this.checkOf(asked.account, request).catch(lacking);
        if (!check) return undefined;
        const document = failClosed('its request', () => fromHex(filed.document ?? '0x'));
        failClosed('its request', () => compare(check, request, document));
        if (!asked.waits) return undefined;
        return {
            requestHash: toHex(sha256(fromHex(filed.request!))),
            ...(check.account.scriptType && { coins: coinsOf(document) }),
            // Backends store a compared nonce to prove later that nothing was paid. With keepers, none proves that.
            ...(request.keepers && { nonce: undefined }),
        };
    }

    private async checkOf(name: string, request: SignRequest): Promise<RequestCheck> {
        const known = this.checks.get(name);
        if (known?.account.key.policy.hash === request.policy) return known;
        const account = await this.accounts.state(name, await this.accountOf(name));
        const policy = await policyOf(this.rest, account.key);
        const isGoverned = account.key.policy.hash === request.policy || policy.keeps?.includes(request.policy);
        if (account.key.hash === request.key && !isGoverned)
            throw new VaultGridError('grid.unavailable', 'it names another policy than the key has');
        const check = new RequestCheck(account, policy);
        this.checks.set(name, check);
        return check;
    }

    private accountOf(name: string): Promise<api.WalletAccountStatus> {
        return this.rest.get(route`/wallet/accounts/${name}`);
    }

    /** Runs a comparison. After a difference it withdraws the order, which drops nothing that is signed. */
    private async verified<T extends { requestId?: string }>(
        what: string,
        answer: T,
        withdrawal: string | undefined,
        compare: () => Promise<Findings | undefined>,
    ): Promise<Compared<T>> {
        try {
            // Only findings that were worked out here are passed on, never any that came with the answer.
            const { requestHash: _hash, coins: _coins, ...status } = answer as Compared<T>;
            return { ...(status as unknown as T), ...(await compare()) };
        } catch (error) {
            if (!hasCode(error, 'grid.unverified', 'wallet.signature')) throw error;
            const isWithdrawn = withdrawal && (await this.rest.post(withdrawal, { freeId: true }).catch(() => false));
            const advice = answer.requestId
                ? `nobody must approve request ${answer.requestId}: have an administrator reject it if it is open`
                : "don't sign it";
            const withdrawn = isWithdrawn ? '; the grid says that it is withdrawn' : '';
            throw unverified(`${what} is not what was ordered: ${(error as VaultGridError).detail}${withdrawn}; ${advice}`);
        }
    }
}

function checkAnswer(ordered: { to: string; amount: string } | undefined, shown: { id: string; to: string; amount: string }): void {
    const fits =
        ordered &&
        (isName(ordered.to) || placeOf(ordered.to) === placeOf(shown.to)) &&
        (trimmed(ordered.amount) === 'all' || isSameAmount(ordered.amount, shown.amount));
    if (!fits) throw unverified(`'${shown.id}' pays ${shown.amount} to ${shown.to}`);
}

const transferOf = (check: RequestCheck, payout: api.Payout, shownTo: string | undefined, coin: string): Wanted => ({
    to: check.addressOf(payout.to, shownTo),
    amount: payout.amount,
    token: tokenOf(payout.asset, coin, check.tokens),
    data: '0x',
});

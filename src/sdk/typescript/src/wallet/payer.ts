import { setTimeout as sleep } from 'node:timers/promises';
import type { PaymentOrder, PaymentStatus } from '../api.js';
import { type Token, tokensOf } from '../chains/tokens.js';
import { fromHex } from '../encoding/bytes.js';
import { hasCode } from '../errors.js';
import { type Rest, route } from '../rest.js';
import { type Identity, nameOf } from '../tls/identity.js';
import type { StatedAccount } from '../verification/accounts.js';
import { ownCall } from './own-call.js';
import { checkPayment, gapsOf } from './payment-check.js';
import { policyOf } from './policy.js';

// By so short a life the wallet knows an order that is to be signed at once. It frees one that holds later payments up.
const life = 10 * 60_000;

// Enough for a screener that answers by itself.
const [screenersPatience, screeningPoll] = [5000, 100];

/** Pays from one account without people. It knows the tokens that the key's policy had when it was opened. */
export class Payer {
    private constructor(
        private readonly rest: Rest,
        private readonly identity: Identity,
        private readonly account: StatedAccount,
        private readonly tokens: Token[],
        private readonly isScreened: boolean,
    ) {}

    /** @internal */
    static async open(rest: Rest, identity: Identity, account: StatedAccount): Promise<Payer> {
        const { tokens, rules = [] } = await policyOf(rest, account.key);
        const isScreened = rules.some((rule) => new RegExp(` by (\\S+, )*${nameOf(identity)}(, \\S+)* screened by `).test(rule));
        return new Payer(rest, identity, account, tokensOf(tokens), isScreened);
    }

    /**
     * Orders a payment, compares its transaction with the order, and signs it. After any failure, repeat it with the same order. One that
     * the rules refuse gives its nonce and its id back. One that still waits for screening after five seconds is answered `unsigned`:
     * repeat it once it is cleared.
     */
    async pay(order: PaymentOrder): Promise<PaymentStatus> {
        const { name } = this.account.status;
        order = { ...order, fillGaps: order.fillGaps ?? true };

        // A person may have to look at a screened one, which holds no nonce meanwhile.
        const expires = order.expires ?? (this.isScreened ? undefined : new Date(Date.now() + life).toISOString());
        const place = () => this.rest.post<PaymentStatus>(route`/wallet/accounts/${name}/payments`, { ...order, expires, callerSigns: true });
        let payment = await place();
        for (const end = Date.now() + screenersPatience; awaitsScreening(payment) && Date.now() < end; payment = await place())
            await sleep(screeningPoll);
        if (payment.state !== 'unsigned') return payment;
        try {
            return await this.checkAndSign(payment, order);
        } catch (error) {
            // If this fails too, the payment is dropped when it expires.
            const refused = hasCode(error, 'policy.rules', 'screening.refused', 'screening.held', 'call.denied', 'wallet.signature');
            if (refused && !payment.requestId)
                await this.rest.post(route`/wallet/accounts/${name}/payments/${order.id}/cancel`, { freeId: true }).catch(() => undefined);
            throw error;
        }
    }

    /** Signs the transaction that a payment waits for, such as a replacement, as far as it does what the payment says. */
    sign(payment: PaymentStatus): Promise<PaymentStatus> {
        return this.checkAndSign(payment, undefined);
    }

    private async checkAndSign(payment: PaymentStatus, order: PaymentOrder | undefined): Promise<PaymentStatus> {
        if (!payment.unsigned) return payment;
        checkPayment(this.account, payment, order, this.tokens);
        const gaps = order?.fillGaps ? gapsOf(payment, order) : undefined;
        const { key, status, extended, scriptType } = this.account;
        const { request, signed } = await ownCall(this.rest, this.identity, {
            key,
            algorithm: scriptType ? 'bitcoin-transaction' : 'ethereum-transaction',
            path: status.path,
            transaction: fromHex(payment.unsigned),
            account: scriptType && extended.bytes,
            gaps,
        });
        const transaction = signed.signedBitcoin?.transaction ?? signed.signature?.rawTransaction ?? '0x';
        const path = route`/wallet/accounts/${this.account.status.name}/payments/${payment.id}/signature`;
        return this.rest.post(path, gaps ? { transaction, call: request } : { transaction });
    }
}

const awaitsScreening = ({ state, screening, unsigned, requestId }: PaymentStatus): boolean =>
    state === 'unsigned' && Boolean(screening) && !unsigned && !requestId;

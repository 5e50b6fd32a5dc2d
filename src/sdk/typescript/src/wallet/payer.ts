import { setTimeout as sleep } from 'node:timers/promises';
import type { PaymentOrder, PaymentStatus, RequestStatus } from '../api.js';
import { type Token, tokensOf } from '../chains/tokens.js';
import { fromHex, toHex } from '../encoding/bytes.js';
import { hasCode } from '../errors.js';
import { type Rest, route } from '../rest.js';
import type { Identity } from '../tls/identity.js';
import type { StatedAccount } from '../verification/accounts.js';
import { type Gaps, ownCall } from './own-call.js';
import { checkPayment, gapsOf } from './payment-check.js';
import { policyOf } from './policy.js';

// By so short a life the wallet knows an order that is to be signed at once. It frees one that holds later payments up.
const life = 10 * 60_000;

/** Pays from one account without people. It knows the tokens that the key's policy had when it was opened. */
export class Payer {
    private constructor(
        private readonly rest: Rest,
        private readonly identity: Identity,
        private readonly account: StatedAccount,
        private readonly tokens: Token[],
    ) {}

    /** @internal */
    static async open(rest: Rest, identity: Identity, account: StatedAccount): Promise<Payer> {
        return new Payer(rest, identity, account, tokensOf((await policyOf(rest, account)).tokens));
    }

    /**
     * Orders a payment, compares its transaction with the order, and signs it. After any failure, repeat it with the same order. One that
     * the rules refuse gives its nonce and its id back.
     */
    async pay(order: PaymentOrder): Promise<PaymentStatus> {
        const { name } = this.account.status;
        order = { ...order, fillGaps: order.fillGaps ?? true };
        const expires = order.expires ?? new Date(Date.now() + life).toISOString();
        const payment = await this.rest.post<PaymentStatus>(route`/wallet/accounts/${name}/payments`, {
            ...order,
            expires,
            callerSigns: true,
        });
        if (payment.state !== 'unsigned') return payment;
        try {
            return await this.checkAndSign(payment, order);
        } catch (error) {
            // If this fails too, the payment is dropped when it expires.
            if (hasCode(error, 'policy.rules', 'call.denied', 'wallet.signature') && !payment.requestId)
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
        const { request, signed } = await this.call(payment.unsigned, gaps).catch(async (error: unknown) => {
            // An enclave that has just started takes no call from before its start.
            if (!hasCode(error, 'enclave.busy', 'call.expired')) throw error;
            await sleep(1000);
            return this.call(payment.unsigned!, gaps);
        });
        const transaction = signed.signedBitcoin?.transaction ?? signed.signature?.rawTransaction ?? '0x';
        const path = route`/wallet/accounts/${this.account.status.name}/payments/${payment.id}/signature`;
        return this.rest.post(path, gaps ? { transaction, call: request } : { transaction });
    }

    private async call(document: string, gaps: Gaps | undefined): Promise<{ request: string; signed: RequestStatus }> {
        const request = toHex(ownCall(this.identity, this.account, fromHex(document), gaps));
        return { request, signed: await this.rest.post('/requests/execute-approved', { request, document, approvals: [] }) };
    }
}

import { setTimeout as sleep } from 'node:timers/promises';
import type * as api from '../api.js';
import { isRetriable, unverified } from '../errors.js';
import { type Rest, route } from '../rest.js';
import { Screener } from '../screening/screener.js';
import type { Identity } from '../tls/identity.js';
import type { Accounts, StatedAccount } from '../verification/accounts.js';
import { type Compared, Orders } from './orders.js';
import { Payer } from './payer.js';

const way = ['unsigned', 'signed', 'sent', 'included', 'final'];
const addressesInOrder = 500;

export interface Page<T> {
    items: T[];
    /** The next page's `after`; null on the last page. */
    next: string | null;
}

export type PageQuery = {
    after?: string;
    /** 1 to 500; 50 if left out. */
    limit?: number;
};

/**
 * Accounts on EVM chains and Bitcoin (docs/build/payments.md). Every call may be repeated, and an account pays each id once. Accounts and deposit
 * addresses are verified against the pins, and requests against their orders; balances and states are the grid's word.
 */
export class Wallet {
    private readonly orders: Orders;

    /** @internal */
    constructor(
        private readonly rest: Rest,
        private readonly identity: Identity,
        private readonly accounts: Accounts,
    ) {
        this.orders = new Orders(rest, identity, accounts);
    }

    /** Opens an account of a key of the grid. */
    async openAccount(opening: {
        name: string;
        chain: string;
        cluster: string;
        keyId: string;
        path?: string;
        /** True where the key also pays without the wallet (docs/build/payments.md). */
        usedElsewhere?: boolean;
    }): Promise<api.WalletAccountStatus> {
        const account = await this.rest.post<api.WalletAccountStatus>('/wallet/accounts', opening);
        if (account.keyId !== opening.keyId || !account.clusters.includes(opening.cluster) || account.path !== (opening.path ?? account.path))
            throw unverified(`the grid shows '${opening.name}' with another key or path than it was opened with`);
    
    // The grid lists clusters by number. The key's name must hold in the one that was asked for, so that goes first.
    await this.accounts.verify(opening.name, { ...account, clusters: [...new Set([opening.cluster, ...account.clusters])] });
    return account;
    }

    async getAccount(account: string): Promise<api.WalletAccountStatus> {
        return this.accounts.verify(account, await this.rest.get(route`/wallet/accounts/${account}`));
    }

    async listAccounts(query?: PageQuery): Promise<Page<api.WalletAccountStatus>> {
        const page = await this.rest.get<Page<api.WalletAccountStatus>>('/wallet/accounts', query);
        for (const account of page.items) await this.accounts.verify(account.name, account);
        return page;
    }

    /** What an account holds now, the chain's coin first. */
    async getBalances(account: string): Promise<api.AssetBalance[]> {
        return (await this.rest.get<Page<api.AssetBalance>>(route`/wallet/accounts/${account}/balances`)).items;
    }

    /** Tries all that the wallet needs at each blockchain node of a chain, for up to 20 seconds. It moves no coin. */
    checkChain(order: api.ChainCheckOrder): Promise<api.ChainCheck> {
        return this.rest.post(route`/wallet/chain-checks`, order);
    }

    /** What the account's key has paid without the wallet. An order that equals one of these waits for `adopt`. */
    listStrangers(account: string, query?: PageQuery): Promise<Page<api.StrangerStatus>> {
        return this.rest.get(route`/wallet/accounts/${account}/strangers`, query);
    }

    /** Says which order such a transaction paid, or that it paid none, or whose a forgotten deposit address is. */
    async adopt(account: string, adoption: api.Adoption): Promise<api.WalletAccountStatus> {
        return this.accounts.verify(account, await this.rest.post(route`/wallet/accounts/${account}/adoptions`, adoption));
    }

    /** A customer's deposit address: always the same for a reference, and watched before it is answered. */
    async getAddress(account: string, reference: string): Promise<api.DepositAddress> {
        return (await this.getAddresses(account, [reference]))[0]!;
    }

    /** The same for any number of references, in their order. */
    async getAddresses(account: string, references: string[]): Promise<api.DepositAddress[]> {
        const stated = await this.state(account);
        const addresses = [];
        for (let start = 0; start < references.length; start += addressesInOrder) {
            const order = { references: references.slice(start, start + addressesInOrder) };
            addresses.push(...(await this.rest.post<Page<api.DepositAddress>>(route`/wallet/accounts/${account}/addresses`, order)).items);
        }
        if (addresses.length !== references.length || addresses.some((address, place) => address.reference !== references[place]))
            throw unverified('the grid answered for other references than were asked for');
        await this.accounts.verifyDepositAddresses(stated, addresses);
        return addresses;
    }

    /** Newest first. Credit only those that are `final`. */
    async listDeposits(
        account: string,
        query?: PageQuery & { state?: api.DepositStatus['state']; reference?: string },
    ): Promise<Page<api.DepositStatus>> {
        return this.rest.get(route`/wallet/accounts/${account}/deposits`, query);
    }

    /** Builds and explains a payment, and orders nothing. */
    async preview(account: string, order: api.PaymentOrder): Promise<api.PaymentStatus> {
        return this.rest.post(route`/wallet/accounts/${account}/preview`, order);
    }

    /** Orders a payment, which goes on by itself once administrators have approved its `requestId`. */
    async send(account: string, order: api.PaymentOrder): Promise<Compared<api.PaymentStatus>> {
        return this.orders.send(account, order);
    }

    /** A payer without people, for an account whose key's rules have a permit for this client. Keep it until the policy changes. */
    async payer(account: string): Promise<Payer> {
        return Payer.open(this.rest, this.identity, await this.state(account));
    }

    /** A screener for the key of an account, and so for all accounts of that key, whose rules name this client behind `screened by`. */
    async screener(account: string): Promise<Screener> {
        const { key } = await this.state(account);
        return new Screener(this.rest, this.identity, key.clusters[0]!, key.hash);
    }

    async getPayment(account: string, id: string): Promise<api.PaymentStatus> {
        return this.rest.get(route`/wallet/accounts/${account}/payments/${id}`);
    }

    /** Newest first. */
    async listPayments(account: string, query?: PageQuery & { state?: api.PaymentStatus['state'] }): Promise<Page<api.PaymentStatus>> {
        return this.rest.get(route`/wallet/accounts/${account}/payments`, query);
    }

    /** Replaces the transaction whose hash `replaces` names by the same with a higher fee. Naming it makes a repetition harmless. */
    async speedUp(account: string, id: string, order: { replaces: string; feeCeiling?: string }): Promise<Compared<api.PaymentStatus>> {
        return this.orders.replace(account, id, 'speed-up', order);
    }

    /** Drops a payment that nobody has signed. A signed one is replaced by a transaction that pays nobody, and the chain decides. */
    async cancel(account: string, id: string, order: api.ReplacementOrder = {}): Promise<Compared<api.PaymentStatus>> {
        return this.orders.replace(account, id, 'cancel', order);
    }

    /** Asks until a payment has come as far as a state, has ended, or is `unknown`: look at its `state`. A grid that is away is waited for. */
    async wait(
        payment: api.PaymentStatus,
        { until = 'final', signal }: { until?: 'signed' | 'sent' | 'included' | 'final'; signal?: AbortSignal } = {},
    ): Promise<api.PaymentStatus> {
        for (let pause = 25; way.slice(0, way.indexOf(until)).includes(payment.state); pause = Math.min(pause * 1.5, 1000)) {
            await sleep(pause, undefined, { signal });
            try {
                payment = await this.getPayment(payment.account, payment.id);
            } catch (error) {
                if (!isRetriable(error)) throw error;
            }
        }
        return payment;
    }

    /** Builds and explains a batch, and orders nothing. */
    async previewBatch(account: string, order: api.BatchOrder): Promise<api.BatchStatus> {
        return this.rest.post(route`/wallet/accounts/${account}/batch-preview`, order);
    }

    /** Orders up to 1,000 payouts under one approval, all or none. Each is a payment with its own id. */
    async sendBatch(account: string, order: api.BatchOrder): Promise<Compared<api.BatchStatus>> {
        return this.orders.sendBatch(account, order);
    }

    async getBatch(account: string, id: string): Promise<api.BatchStatus> {
        return this.rest.get(route`/wallet/accounts/${account}/batches/${id}`);
    }

    async cancelBatch(account: string, id: string, order: api.ReplacementOrder = {}): Promise<api.BatchStatus> {
        return this.orders.cancelBatch(account, id, order);
    }

    private async state(account: string): Promise<StatedAccount> {
        return this.accounts.state(account, await this.rest.get(route`/wallet/accounts/${account}`));
    }
}

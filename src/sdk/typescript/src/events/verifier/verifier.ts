import type { DepositStatus, PaymentBlock, PaymentStatus } from '../../api.js';
import { evmAddressIn } from '../../chains/ethereum.js';
import { isCalled } from '../../chains/tokens.js';
import { malformed } from '../../errors.js';
import { trimmed, unitsIn } from '../../wallet/payment-check.js';
import { OwnBitcoinChain } from './bitcoin.js';
import type { Asset, ExpectedDeposit, OrderedPayment, OwnChain } from './claims.js';
import { OwnEvmChain } from './evm.js';
import { Rpc, Unanswered } from './rpc.js';
import { confirmed, contradicted, type IsBooked, pending, unprovable, type Verdict } from './verdict.js';

export interface EventVerifierOptions {
    /** As events name it: `eip155:1`, `bitcoin:mainnet`. A node that is on another isn't believed. */
    chain: string;
    /** Your node's JSON-RPC endpoint. It may hold an API key or `user:password@`. */
    url: string | URL;
    /** A file with `user:password`, such as Bitcoin Core's `.cookie`, or with a bearer token. It is read at each call. */
    credentialsFile?: string;
    /** After how many blocks, its own included, a transaction is final. By default the `finalized` block decides, and in Bitcoin 6. */
    confirmations?: number;
    /** The grid's symbol for the chain's coin. By default ETH or BTC. */
    coin?: string;
    /** Every token that you book, under the grid's symbol. */
    tokens?: Record<string, { address: string; decimals: number }>;
    /** EVM: false where your node can't trace. Balances then show the coin that contracts pay. */
    traces?: boolean;
    /** How long the node may take for one answer, in milliseconds. By default 15,000. */
    timeout?: number;
}

const ends = ['final', 'reverted', 'cancelled', 'dropped'];

/**
 * Verifies events against a blockchain node of your own, so that a silo or relay can't have you credit or refund (docs/build/events.md, "Check
 * an event"). A node's fault is `pending`, never an exception.
 */
export class EventVerifier {
    readonly chain: string;
    private readonly node: OwnChain;
    private readonly assets: Asset[];

    constructor({ chain, url, credentialsFile, confirmations, coin, tokens = {}, traces, timeout = 15_000 }: EventVerifierOptions) {
        const isEvm = /^eip155:[1-9]\d*$/.test(chain);
        if (!isEvm && !/^bitcoin:(mainnet|testnet|regtest)$/.test(chain))
            throw malformed(`unknown chain '${chain}': expected one such as eip155:1 or bitcoin:mainnet`);
        if (confirmations !== undefined && !(Number.isInteger(confirmations) && confirmations >= 1))
            throw malformed('confirmations is a whole number, at least 1');
        if (!URL.canParse(String(url)) || !/^https?:/i.test(String(url))) throw malformed('the url must begin with http:// or https://');

        const rpc = new Rpc(url, credentialsFile, timeout);
        this.chain = chain;
        this.node = isEvm ? new OwnEvmChain(chain, rpc, confirmations, traces) : new OwnBitcoinChain(chain, rpc, confirmations);
        this.assets = [{ symbol: coin ?? (isEvm ? 'ETH' : 'BTC'), decimals: this.node.coinDecimals }];
        for (const [symbol, { address, decimals }] of Object.entries(tokens)) {
            const contract = evmAddressIn(address);
            if (!isEvm || !contract || !Number.isInteger(decimals) || decimals < 0 || this.assetOf(symbol))
                throw malformed(`the token ${symbol} needs an EVM chain, an address, its decimals and a symbol of its own`);
            this.assets.push({ symbol, decimals, contract });
        }
    }

    /** Confirms that a final block pays this deposit's amount of its asset to your customer's address. */
    async verifyDeposit(deposit: DepositStatus, expected: ExpectedDeposit, isBooked: IsBooked): Promise<Verdict> {
        if (!hasTexts(deposit, ['address', 'asset', 'amount', 'position'], ['contract', 'hash'])) return contradicted('it is malformed');
        if (deposit.chain !== this.chain) return contradicted(`it is not on ${this.chain}`);
        if (deposit.state !== 'final') return unprovable("it doesn't claim to be final");
        if (!this.isSame(deposit.address, expected.address)) return contradicted(`it names another address than ${expected.address}`);

        const [asset, named] = [this.assets.find((known) => this.hasContract(known, deposit.contract)), this.assetOf(deposit.asset)];
        if (!asset && !named) return unprovable("your settings don't have its token");
        if (!asset || asset !== named) return contradicted("its asset and its contract don't belong together in your settings");
        const units = unitsIn(deposit.amount, asset.decimals);
        if (units === undefined || (deposit.units ?? `${units}`) !== `${units}` || (deposit.decimals ?? asset.decimals) !== asset.decimals)
            return contradicted(`its amount and its units don't fit the ${asset.decimals} decimals of ${asset.symbol}`);

        const block = { number: deposit.block, hash: deposit.blockHash };
        const verdict = await this.ask(async () => (await this.refute(block)) ?? this.node.find({ deposit, expected, asset, units }));
        for (const transfer of verdict.transfers)
            if (await isBooked(transfer)) return contradicted(`you have booked ${transfer} as another deposit`);
        return verdict;
    }

    /** Confirms that a `final` payment paid what you ordered, or that one with another end can't pay it any more. */
    async verifyPayment(payment: PaymentStatus, ordered: OrderedPayment, isBooked: IsBooked): Promise<Verdict> {
        if (!hasTexts(payment, ['to', 'amount'], ['contract', 'hash', 'fee'])) return contradicted('it is malformed');
        if (payment.chain !== this.chain) return contradicted(`it is not on ${this.chain}`);
        if (!ends.includes(payment.state)) return unprovable("it doesn't claim to have ended");
        ordered = { ...ordered, to: trimmed(ordered.to) };
        if (!this.node.placeOf(ordered.to)) return unprovable(`your order's payee '${ordered.to}' is no address`);
        const asset = ordered.asset ? this.assetOf(ordered.asset) : this.assets[0];
        if (!asset) return unprovable(`your settings don't have the token ${ordered.asset}`);
        const units = unitsIn(ordered.amount, asset.decimals);
        if (units === undefined) return unprovable(`your order's '${ordered.amount}' is no amount of ${asset.symbol}`);
        const told = unitsIn(payment.amount, asset.decimals);
        if (!this.isSame(payment.to, ordered.to) || !this.hasContract(asset, payment.contract) || told !== units)
            return contradicted(`it tells of another payment than ${ordered.amount} ${asset.symbol} to ${ordered.to}`);

        const claim = { payment, ordered, asset, units, isBooked };
        if (payment.state === 'dropped') return this.ask(() => this.node.verifyDropped(claim));
        if (!payment.hash || !payment.block) return contradicted('it names no transaction in a block');
        return this.ask(async () => (await this.refute(payment.block!)) ?? this.node.verifyMined(claim));
    }

    /**
     * For `deposit.lost` and `payment.lost`: confirms that another final block has taken the place of the one that you stored with the
     * booking. A block from the event proves nothing.
     */
    async verifyLoss(booked: PaymentBlock): Promise<Verdict> {
        if (!isBlock(booked)) throw malformed('a block has a number and a hash');
        return this.ask(async () => {
            const refuted = await this.refute(booked);
            if (!refuted) return contradicted(`the chain still has that block ${booked.number}`);
            return refuted.kind === 'contradicted' ? confirmed(refuted.reason) : refuted;
        });
    }

    private async ask(check: () => Promise<Verdict>): Promise<Verdict> {
        try {
            await this.node.identify();
            return await check();
        } catch (error) {
            if (error instanceof Unanswered) return pending(`your blockchain node gives no answer: ${error.message}`);
            throw error;
        }
    }

    /** Undefined where a block is final and on the chain. */
    private async refute(block: PaymentBlock): Promise<Verdict | undefined> {
        if (!isBlock(block)) return contradicted('there is no such block');

        // The height first: a block that is on the chain after its height became final stays there.
        const final = await this.node.finalHeight();
        if (!(block.number <= final)) return pending(`block ${block.number} is not final at your blockchain node, only block ${final}`);
        const hash = await this.node.blockHash(block.number);
        return hash.toLowerCase() === block.hash.toLowerCase()
            ? undefined
            : contradicted(`the chain has another block ${block.number}: ${hash}`);
    }

    private assetOf(name: string): Asset | undefined {
        return this.assets.find((asset) => isCalled({ chain: this.chain, contract: '', ...asset }, trimmed(name)));
    }

    private isSame(one: string, other: string): boolean {
        const place = this.node.placeOf(one);
        return place !== undefined && place === this.node.placeOf(other);
    }

    private hasContract(asset: Asset, contract: string | undefined): boolean {
        return asset.contract ? this.isSame(asset.contract, contract ?? '') : !contract;
    }
}

// Types say nothing of what a relay has sent.
const hasTexts = <T>(status: T, required: (keyof T)[], optional: (keyof T)[]): boolean =>
    required.every((name) => typeof status[name] === 'string') && optional.every((name) => typeof (status[name] ?? '') === 'string');

const isBlock = ({ number, hash }: PaymentBlock): boolean => Number.isSafeInteger(number) && number >= 0 && typeof hash === 'string';

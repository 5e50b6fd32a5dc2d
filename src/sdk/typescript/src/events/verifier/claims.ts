import type { DepositStatus, PaymentStatus } from '../../api.js';
import { confirmed, contradicted, type IsBooked, type Verdict } from './verdict.js';

/** What your own books say of a deposit. Take none of it from the event. */
export interface ExpectedDeposit {
    /** The address that you stored for the customer. */
    address: string;
    /** The address that pays gas for sweeps. A top-up looks like a deposit, so its coin is never confirmed. */
    gasAccount?: string;
}

/** What your own books say of a payment. Take none of it from the event. */
export interface OrderedPayment {
    /** The paying account's address. It isn't compared in Bitcoin, where `coins` tell who pays. */
    from: string;
    /** The payee's address, never a name of the address book. */
    to: string;
    /** In whole units. */
    amount: string;
    /** A token's symbol or contract; left out for the chain's coin. */
    asset?: string;
    /** The order's call data, if it had any. */
    data?: string;
    /** EVM: the `nonce` of the answer to the order. A transaction names no payment, so only this proves that one was not paid. */
    nonce?: number;
    /** Bitcoin: the same for the `coins` of that answer. */
    coins?: string[];
}

/** An asset of the backend's own settings. */
export interface Asset {
    symbol: string;
    decimals: number;
    /** In lower case; left out for the coin. */
    contract?: string;
}

/** A deposit that agrees with the backend's books and settings, and names a final block. */
export interface DepositClaim {
    deposit: DepositStatus;
    expected: ExpectedDeposit;
    asset: Asset;
    units: bigint;
}

/** A payment's end that agrees with the backend's order. Unless it is dropped, it names a final block. */
export interface PaymentClaim {
    payment: PaymentStatus;
    ordered: OrderedPayment;
    asset: Asset;
    units: bigint;
    isBooked: IsBooked;
}

/** A chain as the backend's own node tells it. Where that fails, a method throws `Unanswered`. */
export interface OwnChain {
    readonly coinDecimals: number;
    /** What all spellings of one of its addresses have in common. */
    placeOf(address: string): string | undefined;
    /** Throws unless the node is on the chain. */
    identify(): Promise<void>;
    finalHeight(): Promise<number>;
    blockHash(number: number): Promise<string>;
    find(claim: DepositClaim): Promise<Verdict>;
    /** Judges a payment that is final, reverted or cancelled, by the transaction that it names. */
    verifyMined(claim: PaymentClaim): Promise<Verdict>;
    verifyDropped(claim: PaymentClaim): Promise<Verdict>;
}

// The parts are spelt by the node, never by the event: another spelling would pass for another transfer. Backends store these keys, so
// they never change. A payout to a customer's deposit address is a payment and a deposit, so the two have keys of their own.
export const keyOf = (kind: 'deposit' | 'payment', chain: string, ...place: string[]): string => [kind, chain, ...place].join('/');

export const missing = ({ deposit, expected, asset }: DepositClaim): Verdict =>
    contradicted(`block ${deposit.block} doesn't pay that amount of ${asset.symbol} to ${expected.address} there`);

/** Confirms a payment with the first of some transfers that has ended no other. */
export async function confirm({ isBooked }: PaymentClaim, reason: string, ...candidates: string[]): Promise<Verdict> {
    for (const transfer of candidates) if (!(await isBooked(transfer))) return confirmed(reason, transfer);
    return contradicted(`you have booked ${candidates[0]} for another payment`);
}

// Compares the transaction that a silo built with what was ordered. Rules and approvers don't know the order, so this is what keeps a
// relay or a silo from choosing among all that they would permit.
import type { PaymentOrder, PaymentStatus } from '../api.js';
import { readPsbt, scriptIn } from '../chains/bitcoin.js';
import { evmAddressIn, readTransaction, transferData } from '../chains/ethereum.js';
import { isCalled, type Token } from '../chains/tokens.js';
import { fromHex } from '../encoding/bytes.js';
import { failClosed, VaultGridError } from '../errors.js';
import type { StatedAccount } from '../verification/accounts.js';
import type { Gaps } from './own-call.js';

const etherDecimals = 18;
const bitcoinDecimals = 8;
const maxDecimals = 77;

/** One thing that a transaction has to pay. */
export interface Wanted {
    to: string;
    amount: string;
    /** Left out for the chain's coin. */
    token?: string;
    /** Left out where it isn't known, and is not compared. */
    data?: string;
    /** True takes a token that only the silos' settings name: any contract that the tokens at hand lack, with any decimals. */
    mayBeUnnamed?: boolean;
}

/** Throws `wallet.signature` unless the payment's unsigned transaction does what was ordered. */
export function checkPayment(account: StatedAccount, payment: PaymentStatus, order: PaymentOrder | undefined, tokens: Token[]): void {
    const check = () =>
        checkTransaction(
            account,
            fromHex(payment.unsigned!),
            wantedOf(payment, order, tokens),
            order?.feeCeiling ?? payment.feeCeiling,
            tokens,
        );
    failClosed('the transaction that the wallet built', check, 'wallet.signature');
}

/** The same for any transaction: it pays these and nobody else. None is a cancellation, and several are a batch in Bitcoin. */
export function checkTransaction(
    account: StatedAccount,
    unsigned: Buffer,
    wanted: Wanted[],
    ceiling: string | undefined,
    tokens: Token[],
): void {
    const nothing = { to: account.status.address, amount: '0', data: '0x' };
    const fee = account.scriptType
        ? checkBitcoin(unsigned, account, wanted)
        : checkEvm(unsigned, account.status.chain, wanted[0] ?? nothing, tokens);
    checkFee(account, fee, ceiling);
}

export function checkFee(account: StatedAccount, fee: bigint, ceiling: string | undefined): void {
    if (ceiling !== undefined && fee > unitsOf(ceiling, account.scriptType ? bitcoinDecimals : etherDecimals))
        throw another(`its fee can be above the ceiling of ${ceiling}`);
}

/** The payment's own words count where the order has a name for an address, `all` for an amount, or is not at hand. */
export function wantedOf(payment: PaymentStatus, order: PaymentOrder | undefined, tokens: Token[]): Wanted[] {
    if (!order && payment.transactions.at(-1)?.cancels) return [];
    return [
        {
            to: order && !isName(order.to) ? trimmed(order.to) : payment.to,
            amount: order && trimmed(order.amount) !== 'all' ? order.amount : payment.amount,
            token: tokenOf(order ? order.asset : payment.asset, payment.coin, tokens),
            data: order ? (order.data ?? '0x').toLowerCase() : undefined,
        },
    ];
}

/** Undefined for the coin. The silo says what the coin is called: it must not get ether for an order of dollars. */
export function tokenOf(written: string | undefined, coin: string, tokens: Token[]): string | undefined {
    const asset = written === undefined ? undefined : trimmed(written);
    const isCoin = asset?.toUpperCase() === coin.toUpperCase() && !evmAddressIn(asset) && !tokens.some((token) => isCalled(token, asset));
    return isCoin ? undefined : asset;
}

/** Without the blanks and invisible marks that come with pasting, as the wallet reads it. */
export const trimmed = (text: string): string => text.replace(/^[\s\p{Cf}]+|[\s\p{Cf}]+$/gu, '');

/** What all spellings of an address have in common. */
export const placeOf = (address: string): string | undefined => evmAddressIn(trimmed(address)) ?? scriptIn(trimmed(address));

/** Only what can't be an address is a name: one of the address book has at most 24 characters. */
export const isName = (to: string): boolean => /^[a-z][a-z0-9-]{0,23}$/i.test(trimmed(to)) && !scriptIn(trimmed(to));

export const isSameAmount = (one: string, other: string): boolean => unitsOf(one, maxDecimals) === unitsOf(other, maxDecimals);

function checkEvm(unsigned: Buffer, chain: string, wanted: Wanted, tokens: Token[]): bigint {
    const transaction = readTransaction(unsigned);
    const payee = evmAddressIn(wanted.to);
    if (transaction.chain !== chain) throw another(`it is for ${transaction.chain}`);
    if (!payee) throw another('its payee is no address');
    if (wanted.token === undefined) {
        if (transaction.to !== payee || transaction.value !== unitsOf(wanted.amount, etherDecimals))
            throw another(`it pays ${transaction.value} wei to ${transaction.to}`);
        if (transaction.data !== (wanted.data ?? transaction.data)) throw another('it has other call data');
        return transaction.fee;
    }

    // Where a symbol means two tokens, the silo must not be the one to choose.
    const known = tokens.filter((each) => each.chain === chain);
    const [token, ...namesakes] = known.filter((each) => isCalled(each, wanted.token!));
    const isUnnamed = wanted.mayBeUnnamed && !known.some((each) => each.contract === transaction.to);
    if (token ? namesakes.length > 0 : !isUnnamed) throw another(`the key's rules name no single token '${wanted.token}'`);
    if (transaction.to !== (token?.contract ?? evmAddressIn(wanted.token) ?? transaction.to) || transaction.value !== 0n)
        throw another(`it pays ${transaction.value} wei to ${transaction.to}`);
    if (!possibleUnits(wanted.amount, token?.decimals).some((units) => transaction.data === transferData(payee, units)))
        throw another('it has other call data');
    return transaction.fee;
}

// Without decimals, only the digits can be compared.
function possibleUnits(amount: string, decimals: number | undefined): bigint[] {
    if (decimals !== undefined) return [unitsOf(amount, decimals)];
    const possible = [unitsOf(amount, maxDecimals)];
    while (possible.length <= maxDecimals && possible.at(-1)! % 10n === 0n) possible.push(possible.at(-1)! / 10n);
    return possible;
}

function checkBitcoin(unsigned: Buffer, account: StatedAccount, wanted: Wanted[]): bigint {
    const { outputs, fee } = readPsbt(unsigned, account.extended, account.scriptType!);
    const left = new Set(outputs);
    for (const each of wanted) {
        const [script, amount] = [scriptIn(each.to), unitsOf(each.amount, bitcoinDecimals)];
        const paying = outputs.find((output) => left.has(output) && output.script === script && output.amount === amount);
        if (!paying || each.token !== undefined) throw another(`it doesn't pay ${each.amount} to ${each.to}`);
        left.delete(paying);
    }
    if ([...left].some((output) => !output.isOwn)) throw another('it pays somebody else too');
    return fee;
}

/** An amount in smallest units, if the text is one. Never rounds. */
export function unitsIn(amount: string, decimals: number): bigint | undefined {
    const [, whole, fraction = ''] = /^(\d*)(?:\.(?=\d)(\d*?)0*)?$/.exec(trimmed(amount)) ?? [];
    if (whole === undefined || trimmed(amount) === '' || fraction.length > decimals) return undefined;
    return BigInt(`0${whole}${fraction.padEnd(decimals, '0')}`);
}

function unitsOf(amount: string, decimals: number): bigint {
    const units = unitsIn(amount, decimals);
    if (units === undefined) throw another(`'${amount}' is no amount of its asset`);
    return units;
}

const another = (how: string): Error =>
    new VaultGridError('wallet.signature', `the wallet built another transaction than was ordered: ${how}`);

/** The gaps that the silo offers, with no more for each than the payment's fee ceiling. */
export function gapsOf({ gaps, feeCeiling }: PaymentStatus, order: PaymentOrder): Gaps | undefined {
    if (!gaps) return undefined;
    const [fee, ceiling] = [unitsOf(gaps.fee, etherDecimals), unitsOf(order.feeCeiling ?? feeCeiling, etherDecimals)];
    return { nonces: gaps.nonces, fee: fee < ceiling ? fee : ceiling, until: new Date(gaps.until) };
}

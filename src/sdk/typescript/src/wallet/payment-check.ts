// Compares the transaction that a silo built with what was ordered. Where no person reads it before it is signed, this is what keeps a
// silo from choosing among all that the rules permit.
import type { PaymentOrder, PaymentStatus } from '../api.js';
import { readPsbt, scriptIn } from '../chains/bitcoin.js';
import { evmAddressIn, readTransaction, transferData } from '../chains/ethereum.js';
import { isCalled, type Token } from '../chains/tokens.js';
import { fromHex } from '../encoding/bytes.js';
import { failClosed, VaultGridError } from '../errors.js';
import type { StatedAccount } from '../verification/accounts.js';

const etherDecimals = 18;
const bitcoinDecimals = 8;

interface Wanted {
    to: string;
    amount: string;
    /** Left out for the chain's coin. */
    token?: string;
    /** Left out where the rules alone judge it. */
    data?: string;
    cancels: boolean;
}

/**
 * Throws `wallet.signature` unless the payment's unsigned transaction does what was ordered. The payment's own words count where the order
 * has a name for an address, `all` for an amount, or is not at hand.
 */
export function checkPayment(account: StatedAccount, payment: PaymentStatus, order: PaymentOrder | undefined, tokens: Token[]): void {
    const check = () => {
        const unsigned = fromHex(payment.unsigned!);
        const wanted = wantedOf(account, payment, order, tokens);
        const fee = account.scriptType ? checkBitcoin(unsigned, account, wanted) : checkEvm(unsigned, account.status.chain, wanted, tokens);
        const ceiling = order?.feeCeiling ?? payment.feeCeiling;
        if (fee > unitsOf(ceiling, account.scriptType ? bitcoinDecimals : etherDecimals))
            throw another(`its fee is above the ceiling of ${ceiling}`);
    };
    failClosed('the transaction that the wallet built', check, 'wallet.signature');
}

function wantedOf(account: StatedAccount, payment: PaymentStatus, order: PaymentOrder | undefined, tokens: Token[]): Wanted {
    if (!order && payment.transactions.at(-1)?.cancels) return { to: account.status.address, amount: '0', data: '0x', cancels: true };
    const asset = (order ? order.asset : payment.asset)?.trim();

    // The silo says what the coin is called: it must not get ether for an order of dollars.
    const isCoin =
        asset === undefined ||
        (asset.toUpperCase() === payment.coin.toUpperCase() && !evmAddressIn(asset) && !tokens.some((token) => isCalled(token, asset)));
    return {
        to: order && !isName(order.to) ? order.to.trim() : payment.to,
        amount: order && order.amount.trim() !== 'all' ? order.amount : payment.amount,
        token: isCoin ? undefined : asset,
        data: order ? (order.data ?? '0x').toLowerCase() : undefined,
        cancels: false,
    };
}

// Only what can't be an address is left to the silo: a name of the address book has at most 24 characters.
const isName = (to: string): boolean => /^[a-z][a-z0-9-]{0,23}$/i.test(to.trim()) && !scriptIn(to.trim());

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
    const [token, ...namesakes] = tokens.filter((each) => each.chain === chain && isCalled(each, wanted.token!));
    if (!token || namesakes.length > 0) throw another(`the key's rules name no single token '${wanted.token}'`);
    if (transaction.to !== token.contract || transaction.value !== 0n)
        throw another(`it pays ${transaction.value} wei to ${transaction.to}`);
    if (transaction.data !== transferData(payee, unitsOf(wanted.amount, token.decimals))) throw another('it has other call data');
    return transaction.fee;
}

function checkBitcoin(unsigned: Buffer, account: StatedAccount, wanted: Wanted): bigint {
    const { outputs, fee } = readPsbt(unsigned, account.extended, account.scriptType!);
    const [script, amount] = [scriptIn(wanted.to), unitsOf(wanted.amount, bitcoinDecimals)];
    const paying = wanted.cancels ? undefined : outputs.find((output) => output.script === script && output.amount === amount);
    if (!wanted.cancels && (!paying || wanted.token !== undefined)) throw another(`it doesn't pay ${wanted.amount} to ${wanted.to}`);
    if (outputs.some((output) => output !== paying && !output.isOwn)) throw another('it pays somebody else too');
    return fee;
}

/** Never rounds. */
function unitsOf(amount: string, decimals: number): bigint {
    const [, whole, fraction = ''] = /^(\d*)(?:\.(?=\d)(\d*?)0*)?$/.exec(amount.trim()) ?? [];
    if (whole === undefined || amount.trim() === '' || fraction.length > decimals) throw another(`'${amount}' is no amount of its asset`);
    return BigInt(`0${whole}${fraction.padEnd(decimals, '0')}`);
}

const another = (how: string): Error =>
    new VaultGridError('wallet.signature', `the wallet built another transaction than was ordered: ${how}`);

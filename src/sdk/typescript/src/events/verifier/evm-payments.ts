// All transactions of a payment have one nonce, so the final transaction with that nonce decides how the payment has ended.
import { evmAddressIn, transferData } from '../../chains/ethereum.js';
import { unitsIn } from '../../wallet/payment-check.js';
import { confirm, keyOf, type PaymentClaim } from './claims.js';
import { blockOf, feeOf, lower, numberOf, quantity, type Receipt, receiptOf, succeeded, sum } from './evm-blocks.js';
import { tokenTransfersOf, type Transaction } from './evm-blocks.js';
import { type Rpc, Unanswered } from './rpc.js';
import { confirmed, contradicted, pending, unprovable, type Verdict } from './verdict.js';

type Delivery = 'nothing' | 'part' | 'all';

export async function verifyMined(rpc: Rpc, claim: PaymentClaim, coinDecimals: number): Promise<Verdict> {
    const { payment, ordered } = claim;
    const { number } = payment.block!;
    const block = await blockOf(rpc, number);
    const transaction = block.transactions.find(({ hash }) => lower(hash) === lower(payment.hash));
    if (!transaction) return contradicted(`block ${number} doesn't have its transaction`);
    if (lower(transaction.from) !== evmAddressIn(ordered.from)) return contradicted(`its transaction is not from ${ordered.from}`);
    const hasNonce = typeof ordered.nonce === 'number';
    if (hasNonce && Number(transaction.nonce) !== ordered.nonce)
        return contradicted(`its transaction has the nonce ${Number(transaction.nonce)}, and your order ${ordered.nonce}`);

    const cancels = payment.state === 'cancelled';
    if (cancels && (lower(transaction.to) !== lower(transaction.from) || numberOf(transaction.value) > 0n || transaction.input !== '0x'))
        return contradicted('its transaction is no cancellation');
    if (!cancels && !isOrdered(claim, transaction)) return contradicted('its transaction is not the one that you ordered');
    const receipt = await receiptOf(rpc, block, transaction);
    const fee = feeOf(transaction, receipt);
    if (unitsIn(payment.fee ?? '', coinDecimals) !== fee) return contradicted(`its transaction's fee is ${fee} wei`);

    const [delivery, key] = [cancels ? 'nothing' : deliveryOf(claim, transaction, receipt), keyFor(claim, transaction)];
    if (payment.state === 'final')
        return delivery === 'all'
            ? confirm(claim, `block ${number} pays it`, key)
            : contradicted('its transaction has failed to pay your order');
    if (delivery !== 'nothing') return delivered(delivery, transaction);
    return hasNonce
        ? confirm(claim, `block ${number} uses its nonce without paying it`, key)
        : unprovable("without your order's nonce, its transaction may be another payment's");
}

export async function verifyDropped(rpc: Rpc, claim: PaymentClaim, final: number): Promise<Verdict> {
    const [from, nonce] = [evmAddressIn(claim.ordered.from), claim.ordered.nonce];
    if (!from || typeof nonce !== 'number' || nonce < 0)
        return unprovable("without your account's address and your order's nonce, the chain shows nothing of it");
    const isUsedAt = async (block: string) => Number(await rpc.call<string>('eth_getTransactionCount', from, block)) > nonce;
    if (!(await isUsedAt('latest')))
        return unprovable(`its nonce ${nonce} is unused: it is not paid, but a transaction that was signed could still pay it`);

    // Undefined where the node has pruned that state.
    const isUsedAfter = (number: number) =>
        isUsedAt(quantity(number)).catch((error: unknown) => {
            if (error instanceof Unanswered && error.isRefusal) return undefined;
            throw error;
        });
    const isFinal = await isUsedAfter(final);
    if (isFinal === false) return pending(`the block that uses its nonce ${nonce} is not final`);
    const number = isFinal && (await firstBlock(isUsedAfter, final));
    if (number === undefined) return unprovable(`your blockchain node lacks the state that tells what has used its nonce ${nonce}`);
    const block = await blockOf(rpc, number);
    const transaction = block.transactions.find((each) => lower(each.from) === from && Number(each.nonce) === nonce);
    if (!transaction) return unprovable(`block ${number} uses its nonce ${nonce} without a transaction of the account`);

    // A nonce that was given back goes to the next order, which may pay the same.
    const isOwn = isOrdered(claim, transaction) && !(await claim.isBooked(keyFor(claim, transaction)));
    const delivery = isOwn ? deliveryOf(claim, transaction, await receiptOf(rpc, block, transaction)) : 'nothing';
    return delivery === 'nothing' ? confirmed(`block ${number} uses its nonce without paying it`) : delivered(delivery, transaction);
}

// A pruned state counts as too early, so the search ends at the oldest state or at the block, whichever is later.
async function firstBlock(isSoAfter: (number: number) => Promise<boolean | undefined>, newest: number): Promise<number | undefined> {
    let [low, high, isPruned] = [0, newest, false];
    while (low < high) {
        const middle = Math.floor((low + high) / 2);
        const isSo = await isSoAfter(middle);
        if (isSo) high = middle;
        else [low, isPruned] = [middle + 1, isSo === undefined];
    }
    return isPruned ? undefined : high;
}

const keyFor = ({ payment }: PaymentClaim, { hash }: Transaction): string => keyOf('payment', payment.chain, hash.toLowerCase());

const delivered = (delivery: Delivery, { hash }: Transaction): Verdict =>
    delivery === 'all'
        ? contradicted(`the transaction ${hash} has paid your order`)
        : unprovable(`the transaction ${hash} has paid a part of your order`);

function isOrdered({ ordered, asset, units }: PaymentClaim, { to, value, input }: Transaction): boolean {
    const payee = evmAddressIn(ordered.to)!;
    return asset.contract
        ? lower(to) === asset.contract && lower(input) === transferData(payee, units)
        : lower(to) === payee && numberOf(value) === units && lower(input) === lower(ordered.data ?? input);
}

// Some tokens answer false and move nothing, and others keep a fee: their events count.
function deliveryOf({ ordered, asset, units }: PaymentClaim, transaction: Transaction, receipt: Receipt): Delivery {
    if (!succeeded(receipt)) return 'nothing';
    const moves = tokenTransfersOf(receipt).filter(
        ({ contract, from, to }) => contract === asset.contract && from === lower(transaction.from) && to === evmAddressIn(ordered.to),
    );
    const paid = asset.contract ? sum(moves) : numberOf(transaction.value);
    return paid >= units ? 'all' : paid === 0n ? 'nothing' : 'part';
}

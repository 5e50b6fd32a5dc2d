// What an EVM block moves, with the positions that the grid's deposits have. Addresses and hashes are in lower case.
import { type Rpc, Unanswered } from './rpc.js';

const transferTopic = '0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef';
const weiPerGwei = 1_000_000_000n;

export interface Transaction {
    hash: string;
    from: string;
    to?: string | null;
    nonce?: string;
    value?: string;
    input?: string;
    gasPrice?: string;
    mint?: string | null;
}

export interface Block {
    number: string;
    hash: string;
    parentHash: string;
    miner?: string;
    baseFeePerGas?: string;
    transactions: Transaction[];
    withdrawals?: { index: string; address: string; amount: string }[];
}

export interface Receipt {
    transactionHash: string;
    blockHash: string;
    status: string;
    gasUsed: string;
    effectiveGasPrice?: string;
    blobGasPrice?: string;
    blobGasUsed?: string;
    l1Fee?: string;
    contractAddress?: string | null;
    logs: { address: string; topics: string[]; data: string }[];
}

export interface Transfer {
    /** Left out for what the block itself pays. */
    hash?: string;
    position: string;
    from?: string;
    to?: string;
    amount: bigint;
    contract?: string;
}

interface Frame {
    type: string;
    from: string;
    to?: string;
    value?: string;
    error?: string | null;
    revertReason?: string | null;
    calls?: Frame[];
}

export const quantity = (number: number): string => `0x${number.toString(16)}`;
export const numberOf = (text: string | null | undefined): bigint => BigInt(text ?? 0);
export const lower = (text: string | null | undefined): string | undefined => text?.toLowerCase();
export const sum = (transfers: Transfer[]): bigint => transfers.reduce((total, { amount }) => total + amount, 0n);
export const succeeded = (receipt: Receipt): boolean => numberOf(receipt.status) === 1n;

const priceOf = (transaction: Transaction, receipt: Receipt): bigint => numberOf(receipt.effectiveGasPrice ?? transaction.gasPrice);

export const feeOf = (transaction: Transaction, receipt: Receipt): bigint =>
    priceOf(transaction, receipt) * numberOf(receipt.gasUsed) +
    numberOf(receipt.blobGasPrice) * numberOf(receipt.blobGasUsed) +
    numberOf(receipt.l1Fee);

export const blockOf = (rpc: Rpc, number: number): Promise<Block> => rpc.call('eth_getBlockByNumber', quantity(number), true);

export async function receiptOf(rpc: Rpc, block: Block, { hash }: Transaction): Promise<Receipt> {
    const receipt = await rpc.call<Receipt>('eth_getTransactionReceipt', hash);
    if (receipt.blockHash !== block.hash) throw new Unanswered(`it has the receipt of ${hash} in another block`);
    return receipt;
}

/** The system addresses that log moves of the coin as a token would: that of EIP-7708, and ZKsync Era's. */
const coinLoggers = ['0xfffffffffffffffffffffffffffffffffffffffe', '0x000000000000000000000000000000000000800a'];

/** ERC-20's events, by their place in the receipt. ERC-721's of the same name have a fourth topic. */
export const tokenTransfersOf = ({ logs, transactionHash }: Receipt): Transfer[] =>
    logs.flatMap(({ address, topics, data }, place) => {
        if (topics.length !== 3 || lower(topics[0]) !== transferTopic || data.length !== 66) return [];
        if (coinLoggers.includes(address.toLowerCase())) return [];
        const [from, to] = topics.slice(1).map((word) => `0x${word.slice(-40).toLowerCase()}`);
        return [{ hash: lower(transactionHash), position: `log ${place}`, from, to, amount: BigInt(data), contract: lower(address) }];
    });

/** The chains with a profile (docs/reference/chain-nodes.md) whose withdrawals move no coin, and those whose `miner` gets no tips. */
const withoutTips = [56, 137, 324, 42161, 43114].map((id) => `eip155:${id}`);
const withoutWithdrawals = [...withoutTips, ...[10, 100, 8453, 10200, 59144].map((id) => `eip155:${id}`)];

interface Reading {
    chain: string;
    /** Also the coin that contracts paid. */
    isTraced: boolean;
    /** The one transaction that must be read whole; without it, all must. */
    only?: string;
}

/** What a block and its receipts show. */
export async function transfersOf(rpc: Rpc, block: Block, { chain, isTraced, only }: Reading): Promise<Transfer[]> {
    const receipts = await receiptsOf(rpc, block, only);
    const traces = isTraced && receipts.length > 0 ? await tracesOf(rpc, block) : undefined;
    const transfers = receipts.flatMap(tokenTransfersOf);
    let tips = 0n;
    for (const [place, transaction] of block.transactions.entries()) {
        if (only && lower(transaction.hash) !== only) continue;
        const receipt = receipts.find((each) => each.transactionHash === transaction.hash && each.blockHash === block.hash);
        if (!receipt) throw new Unanswered(`it lacks the receipt of ${transaction.hash}`);
        const [hash, from, to] = [transaction.hash, transaction.from, transaction.to ?? receipt.contractAddress].map(lower);
        const tip = priceOf(transaction, receipt) - numberOf(block.baseFeePerGas);
        if (tip > 0n) tips += tip * numberOf(receipt.gasUsed);

        // The OP Stack's bridge credits the sender first, even if the transaction then reverts.
        transfers.push({ hash, position: 'fee', from, amount: feeOf(transaction, receipt) });
        transfers.push({ hash, position: 'mint', to: from, amount: numberOf(transaction.mint) });
        if (!succeeded(receipt)) continue;
        transfers.push({ hash, position: 'value', from, to, amount: numberOf(transaction.value) });

        // Transactions from the zero address are the system's, and have no trace.
        if (traces && numberOf(from) !== 0n) transfers.push(...callsOf(transfers.at(-1)!, traces(hash!, place)));
    }
    for (const { index, address, amount } of withoutWithdrawals.includes(chain) ? [] : (block.withdrawals ?? []))
        transfers.push({ position: `withdrawal ${numberOf(index)}`, to: lower(address), amount: numberOf(amount) * weiPerGwei });
    if (!only && !withoutTips.includes(chain))
        transfers.push({ position: `tips of block ${numberOf(block.number)}`, to: lower(block.miner), amount: tips });
    return transfers.filter(({ from, to, amount }) => amount > 0n && from !== to);
}

async function receiptsOf(rpc: Rpc, block: Block, only: string | undefined): Promise<Receipt[]> {
    if (block.transactions.length === 0) return [];
    try {
        return await rpc.call('eth_getBlockReceipts', block.hash);
    } catch {
        // Older nodes lack the method, and gateways limit the size of its answer.
        const receipts = [];
        for (const transaction of block.transactions.filter(({ hash }) => !only || lower(hash) === only))
            receipts.push(await receiptOf(rpc, block, transaction));
        return receipts;
    }
}

async function tracesOf(rpc: Rpc, block: Block): Promise<(hash: string, place: number) => Frame> {
    const traces = await rpc.call<{ txHash?: string; result?: Frame }[]>('debug_traceBlockByHash', block.hash, { tracer: 'callTracer' });
    return (hash, place) => {
        // Older nodes name no hashes, and keep the block's order.
        const inOrder = traces.length === block.transactions.length ? traces[place] : undefined;
        const top = (traces.some((trace) => trace.txHash) ? traces.find((trace) => lower(trace.txHash) === hash) : inOrder)?.result;
        if (!top?.type) throw new Unanswered(`it gives no trace of the transaction ${hash}`);
        return top;
    };
}

function callsOf(own: Transfer, top: Frame): Transfer[] {
    // A frame that failed undoes all below it, though those show no error themselves. ZKsync Era gives only a revert's reason.
    const hasFailed = ({ error, revertReason }: Frame): boolean => typeof (error ?? revertReason) === 'string';
    const below = (frame: Frame): Frame[] => (frame.calls ?? []).flatMap((inner) => (hasFailed(inner) ? [] : [inner, ...below(inner)]));

    // DELEGATECALL repeats its parent's value, and CALLCODE pays the caller itself.
    const calls = below(top)
        .filter(({ type }) => ['CALL', 'CREATE', 'CREATE2', 'SELFDESTRUCT'].includes(type.toUpperCase()))
        .map(({ from, to, value }) => ({ hash: own.hash, from: lower(from), to: lower(to), amount: numberOf(value) }))
        .filter(({ from, to, amount }) => amount > 0n && from !== to)
        .map((call, place) => ({ ...call, position: `call ${place + 1}` }));
    if (!top.from || lower(top.from) === own.from) return calls;

    // On ZKsync Era the top frame is the bootloader's. Below it are the sender's own payment, and the advance on its fee.
    const repeated = calls.find(({ from, to, amount }) => from === own.from && to === own.to && amount === own.amount);
    return calls.filter((call) => call !== repeated && call.from !== lower(top.to) && call.to !== lower(top.to));
}

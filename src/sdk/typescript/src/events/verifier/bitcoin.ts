import { scriptIn } from '../../chains/bitcoin.js';
import { confirm, type DepositClaim, keyOf, missing, type OwnChain, type PaymentClaim } from './claims.js';
import { type Rpc, Unanswered } from './rpc.js';
import { confirmed, contradicted, pending, unprovable, type Verdict } from './verdict.js';

const mainGenesis = '000000000019d6689c085ae165831e934ff763ae46a2a6c172b3f1b60a8ce26f';
const rewardMaturity = 100;

interface Transaction {
    txid: string;
    vin: { txid?: string; vout?: number; coinbase?: string }[];
    vout: { n: number; value: number; scriptPubKey: { hex: string } }[];
}

// A double holds all 21 million coins to better than half a satoshi.
const satoshiOf = (coins: number): bigint => BigInt(coins.toFixed(8).replace('.', ''));

/** Asks for a transaction with its block, so the node needs no wallet and no index. */
export class OwnBitcoinChain implements OwnChain {
    readonly coinDecimals = 8;
    readonly placeOf = scriptIn;

    constructor(
        private readonly name: string,
        private readonly rpc: Rpc,
        private readonly confirmations = 6,
    ) {}

    async identify(): Promise<void> {
        const { chain } = await this.rpc.call<{ chain: string }>('getblockchaininfo');
        const name = `bitcoin:${chain === 'main' ? 'mainnet' : chain === 'regtest' ? chain : 'testnet'}`;
        if (name !== this.name) throw new Unanswered(`it is on ${name}, not on ${this.name}`);
        if (chain === 'main' && (await this.blockHash(0)) !== mainGenesis) throw new Unanswered("its first block isn't Bitcoin's");
    }

    async finalHeight(): Promise<number> {
        return Math.max(0, (await this.rpc.call<number>('getblockcount')) - this.confirmations + 1);
    }

    blockHash(number: number): Promise<string> {
        return this.rpc.call('getblockhash', number);
    }

    async find(claim: DepositClaim): Promise<Verdict> {
        const { deposit, expected, units } = claim;
        const transaction = await this.transactionOf(deposit.hash, deposit.blockHash);
        const output = this.outputsTo(transaction, expected.address).find(({ n }) => deposit.position === `output ${n}`);
        if (!transaction || !output || units === 0n || satoshiOf(output.value) !== units) return missing(claim);
        if (transaction.vin[0]?.coinbase !== undefined && deposit.block + rewardMaturity > (await this.finalHeight()))
            return pending(`it is a block's reward, which waits ${rewardMaturity} blocks more`);
        return confirmed(`block ${deposit.block} pays it`, keyOf('deposit', this.name, transaction.txid, `output ${output.n}`));
    }

    async verifyMined(claim: PaymentClaim): Promise<Verdict> {
        const { payment, ordered, units } = claim;
        const block = payment.block!;
        const transaction = await this.transactionOf(payment.hash, block.hash);
        if (!transaction?.vin[0]?.txid) return contradicted(`block ${block.number} doesn't have its transaction`);

        // Enclaves sign only replacements that spend the same coins, so this transaction excludes all others of the payment.
        const [coins, spent] = [ordered.coins ?? [], transaction.vin.map((input) => `${input.txid}:${input.vout}`)];
        if (coins.some((coin) => !spent.includes(coin.toLowerCase())))
            return contradicted("its transaction doesn't spend your order's coins");
        const toPayee = this.outputsTo(transaction, ordered.to);
        if (payment.state === 'final') {
            // A batch may pay one payee the same amount twice.
            const candidates = toPayee
                .filter((output) => satoshiOf(output.value) === units)
                .map((output) => keyOf('payment', this.name, transaction.txid, `output ${output.n}`));
            return candidates.length > 0
                ? confirm(claim, `block ${block.number} pays it`, ...candidates)
                : contradicted("its transaction doesn't pay your order");
        }
        if (toPayee.length > 0) return contradicted(`its transaction pays ${ordered.to}`);
        return coins.length === 0
            ? unprovable("without your order's coins, its transaction may be any other")
            : confirmed(`block ${block.number} spends its coins without paying it`);
    }

    async verifyDropped(): Promise<Verdict> {
        return unprovable('a Bitcoin node shows neither what was signed nor which transaction has spent a coin');
    }

    private outputsTo(transaction: Transaction | undefined, address: string): Transaction['vout'] {
        const script = scriptIn(address);
        return transaction?.vout.filter((output) => `0x${output.scriptPubKey.hex}` === script) ?? [];
    }

    // The block's list comes first: an error for the transaction wouldn't tell a lie from a pruned block.
    private async transactionOf(id: string | undefined, blockHash: string): Promise<Transaction | undefined> {
        const { tx } = await this.rpc.call<{ tx: string[] }>('getblock', blockHash, 1);
        const listed = tx.find((each) => each === id?.toLowerCase());
        return listed === undefined ? undefined : this.rpc.call('getrawtransaction', listed, true, blockHash);
    }
}

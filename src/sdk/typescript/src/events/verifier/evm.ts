import { evmAddressIn } from '../../chains/ethereum.js';
import { type DepositClaim, keyOf, missing, type OwnChain, type PaymentClaim } from './claims.js';
import { type Block, blockOf, lower, numberOf, quantity, sum, type Transfer, transfersOf } from './evm-blocks.js';
import { verifyDropped, verifyMined } from './evm-payments.js';
import { type Rpc, Unanswered } from './rpc.js';
import { confirmed, unprovable, type Verdict } from './verdict.js';

/** An EVM chain, and its deposits. */
export class OwnEvmChain implements OwnChain {
    readonly coinDecimals = 18;
    readonly placeOf = evmAddressIn;

    constructor(
        private readonly name: string,
        private readonly rpc: Rpc,
        private readonly confirmations: number | undefined,
        private readonly traces = true,
    ) {}

    async identify(): Promise<void> {
        const name = `eip155:${numberOf(await this.rpc.call<string>('eth_chainId'))}`;
        if (name !== this.name) throw new Unanswered(`it is on ${name}, not on ${this.name}`);
    }

    async finalHeight(): Promise<number> {
        return this.confirmations === undefined
            ? Number((await this.rpc.call<Block>('eth_getBlockByNumber', 'finalized', false)).number)
            : Math.max(0, Number(await this.rpc.call<string>('eth_blockNumber')) - this.confirmations + 1);
    }

    async blockHash(number: number): Promise<string> {
        return (await this.rpc.call<Block>('eth_getBlockByNumber', quantity(number), false)).hash;
    }

    async find(claim: DepositClaim): Promise<Verdict> {
        const { deposit, expected, asset, units } = claim;
        if (deposit.position.startsWith('unexplained balance '))
            return unprovable("no block shows it: compare the address's balance with all that you have credited there");
        const isBalance = deposit.position.startsWith('balance in block ');
        const isByContract = !asset.contract && (isBalance || deposit.position.startsWith('call '));
        const [address, block] = [evmAddressIn(expected.address)!, await blockOf(this.rpc, deposit.block)];

        // The setting decides, and not what the node can do today: the same coin has another key by a trace than by the balance.
        // A deposit of one transaction doesn't depend on what the node lacks of others.
        const only = deposit.hash && (this.traces || !isByContract) ? lower(deposit.hash) : undefined;
        const transfers = await transfersOf(this.rpc, block, { chain: this.name, isTraced: isByContract && this.traces, only });
        if (isByContract && (isBalance || !this.traces)) return this.findByBalance(claim, address, block, transfers);

        const transfer = transfers.find(({ hash, position }) => hash === lower(deposit.hash) && position === deposit.position);
        if (transfer?.to !== address || transfer.amount !== units || transfer.contract !== asset.contract) return missing(claim);
        return !transfer.contract && transfer.from && transfer.from === evmAddressIn(expected.gasAccount ?? '')
            ? unprovable('it comes from your gas account, and may be a top-up for a sweep')
            : confirmed(`block ${deposit.block} pays it`, this.keyOf(block, transfer));
    }

    verifyMined(claim: PaymentClaim): Promise<Verdict> {
        return verifyMined(this.rpc, claim, this.coinDecimals);
    }

    async verifyDropped(claim: PaymentClaim): Promise<Verdict> {
        return verifyDropped(this.rpc, claim, await this.finalHeight());
    }

    // A deposit by the balance accounts for all calls that pay the address, so that none of them is credited beside it.
    // All that the address gains in the block beyond the transfers that are known is one more transfer, as from a bridge.
    private async findByBalance(claim: DepositClaim, address: string, block: Block, transfers: Transfer[]): Promise<Verdict> {
        const net = (some: Transfer[]) => sum(some.filter(({ to }) => to === address)) - sum(some.filter(({ from }) => from === address));
        const calls = transfers.filter(({ position }) => position.startsWith('call '));
        const keys = calls.filter(({ to }) => to === address).map((call) => this.keyOf(block, call));
        if (keys.length > 0 && net(calls) === claim.units) return confirmed(`contracts pay it in block ${claim.deposit.block}`, ...keys);

        const balanceAfter = async (blockHash: string) => numberOf(await this.rpc.call<string>('eth_getBalance', address, { blockHash }));
        const explained = net(transfers.filter(({ contract }) => !contract));
        const gain = (await balanceAfter(block.hash)) - (await balanceAfter(block.parentHash)) - explained;
        const words = `the address gains it in block ${claim.deposit.block}`;
        const key = this.keyOf(block, { position: `balance of ${address}` });
        if (keys.length > 0 && gain > 0n && net(calls) + gain === claim.units) return confirmed(words, ...keys, key);
        if (gain <= 0n || gain < claim.units) return missing(claim);
        return gain === claim.units
            ? confirmed(words, key)
            : unprovable(`contracts pay the address ${gain} wei in block ${claim.deposit.block}, and only a trace shows the parts`);
    }

    private keyOf(block: Block, { hash, position }: Pick<Transfer, 'hash' | 'position'>): string {
        return keyOf('deposit', this.name, hash ?? lower(block.hash)!, position);
    }
}

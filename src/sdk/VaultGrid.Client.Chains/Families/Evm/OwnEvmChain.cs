using VaultGrid.Chain.Evm;

namespace VaultGrid.Client;

/// <summary>An EVM chain, and its deposits.</summary>
internal sealed partial class OwnEvmChain(ChainSettings settings) : OwnChain(settings)
{
    private readonly EvmChain _nodes = new(settings);

    public override async Task<Verdict> FindAsync(DepositClaim claim, CancellationToken cancellationToken)
    {
        var position = claim.Deposit.Position;
        if (TransferPlaces.Is(position, TransferPlaces.Surplus))
            return Unprovable("no block shows it: compare the address's balance with all that you have credited there");
        var isBalance = TransferPlaces.Is(position, TransferPlaces.Balance);
        var isByContract = claim.Asset.ContractAddress is null && (isBalance || TransferPlaces.Is(position, TransferPlaces.Call));

        // The setting decides, and not what the node can do today: the same coin has another key by a trace than by the balance.
        var isTraced = isByContract && _nodes.Settings.Traces;
        var block = isTraced
            ? await _nodes.ReadActivityAsync(claim.Block, isThorough: true, cancellationToken).Answer()
            : await _nodes.UntracedActivityAsync(claim.Block, cancellationToken).Answer();

        // What the node lacks of other transactions doesn't matter.
        if (block.Unread is { } unread && (block.LacksReceipts || isTraced) && TransferOf(claim, block) is null)
            return Unread(claim, unread);
        if (isByContract && !isTraced)
            return Judge(claim, block, await GainAsync(claim, block, cancellationToken));
        if (isByContract && isBalance)
            return await FindBesideCallsAsync(claim, block, cancellationToken);

        if (TransferOf(claim, block) is not { } transfer)
            return Missing(claim);
        return transfer.Contract is null && IsSame(transfer.From, claim.Expected.GasAccount)
            ? Unprovable("it comes from your gas account, and may be a top-up for a sweep")
            : Confirmed($"block {claim.Block} pays it", DepositKey(block, transfer));
    }

    public override IReadOnlyList<string> CoinsOf(ReadOnlySpan<byte> transaction) => [];

    public override void Dispose() => _nodes.Dispose();

    protected override Task<ulong> FinalHeightAsync(CancellationToken cancellationToken) =>
        _nodes.FinalHeightAsync(cancellationToken).Answer();

    protected override async Task<string> BlockHashAsync(ulong number, CancellationToken cancellationToken) =>
        (await _nodes.BlockHashAsync(number, cancellationToken).Answer()).ToString();

    private static UInt256 Sum(IEnumerable<ValueTransfer> transfers) =>
        transfers.Aggregate(UInt256.Zero, (sum, transfer) => sum.Plus(transfer.Amount));

    private static Verdict Unread(DepositClaim claim, UnreadPart unread) =>
        unread switch
        {
            { IsLasting: false } => Pending($"your blockchain node doesn't give block {claim.Block} whole: {unread.Detail}"),
            { Part: BlockPart.Traces } => Pending(
                "your blockchain node forbids tracing: allow debug_traceBlockByHash, or set Traces to false"
            ),
            _ => Unprovable($"a receipt of block {claim.Block} is too large to be read"),
        };

    private EthereumAddress AddressOf(string text) => EthereumAddress.Parse(Family.PlaceOf(text)).Value;

    // A deposit by the balance accounts for all calls that pay the address, so that none of them is credited beside it.
    // Where they don't add up to it, some or all of it may have come beside them, as from a bridge.
    private async Task<Verdict> FindBesideCallsAsync(DepositClaim claim, BlockActivity block, CancellationToken cancellationToken)
    {
        var address = AddressOf(claim.Expected.Address).ToString();
        var calls = block.Transfers.Where(transfer => TransferPlaces.Is(transfer.Position, TransferPlaces.Call)).ToList();
        var came = calls.FindAll(call => call.To == address);
        var (gross, keys) = (
            claim.Units.Plus(Sum(calls.Where(call => call.From == address))),
            came.ConvertAll(call => DepositKey(block, call))
        );
        if (came.Count > 0 && Sum(came) == gross)
            return Confirmed($"contracts pay it in block {claim.Block}", [.. keys]);
        var gain = await GainAsync(claim, block, cancellationToken);
        return came.Count > 0 && Sum(came).Plus(gain.Amount) == gross
            ? Confirmed($"the address gains it in block {claim.Block}", [.. keys, DepositKey(block, gain)])
            : Judge(claim, block, gain);
    }

    private Verdict Judge(DepositClaim claim, BlockActivity block, ValueTransfer gain) =>
        gain.Amount.IsZero || gain.Amount < claim.Units ? Missing(claim)
        : gain.Amount == claim.Units ? Confirmed($"the address gains it in block {claim.Block}", DepositKey(block, gain))
        : Unprovable(
            $"contracts pay the address {claim.Asset.Format(gain.Amount)} in block {claim.Block}, and only a trace shows the parts"
        );

    // All that an address gains in one block beyond the transfers that are known is one transfer.
    private async Task<ValueTransfer> GainAsync(DepositClaim claim, BlockActivity block, CancellationToken cancellationToken)
    {
        var address = AddressOf(claim.Expected.Address);
        var before = (await _nodes.BalancesAsync([address], block.ParentHash, cancellationToken).Answer())[0];
        var after = (await _nodes.BalancesAsync([address], block.Hash, cancellationToken).Answer())[0];
        var (spelt, ofCoin) = (address.ToString(), block.Transfers.Where(transfer => transfer.Contract is null).ToList());
        var explained = before.Plus(Sum(ofCoin.Where(transfer => transfer.To == spelt)));
        var reached = after.Plus(Sum(ofCoin.Where(transfer => transfer.From == spelt)));
        return new(null, $"balance of {spelt.ToLowerInvariant()}", null, spelt, reached.TrySubtract(explained, out var gain) ? gain : 0);
    }
}

namespace VaultGrid.Chain.Evm;

// What a transaction costs.
public sealed partial class EvmChain
{
    private static readonly EthereumAddress OpStackOracle = EthereumAddress.Parse("0x420000000000000000000000000000000000000f").Value;
    private static readonly AbiFunction GetL1Fee = new("getL1Fee(bytes)");

    private volatile bool _hasNoDataFee;

    private GasPrice MaxGasPrice => GasPrice.FromGwei(Settings.MaxFeeRate);

    /// <summary>What to offer for gas now; <c>chain.fee</c> where that is above <see cref="ChainSettings.MaxFeeRate"/>.</summary>
    public async Task<Outcome<GasFees>> FeesAsync(Urgency urgency = Urgency.Normal, CancellationToken cancellationToken = default) =>
        (await MarketAsync(urgency, cancellationToken)).Then(market => market.Offer(MaxGasPrice));

    /// <summary>The next block's base fee: no block takes a transaction that offers less. 0 on a chain without one.</summary>
    public async Task<Outcome<GasPrice>> BaseFeeAsync(CancellationToken cancellationToken = default) =>
        (await MarketAsync(Urgency.Normal, cancellationToken)).Then<GasPrice>(market => new GasPrice(market.BaseFee));

    /// <summary>The gas that a call needs now; <c>chain.reverted</c> with the contract's reason, or <c>chain.funds</c>.</summary>
    public async Task<Outcome<Gas>> EstimateAsync(EvmCall call, CancellationToken cancellationToken = default)
    {
        var estimates = await _nodes.GatherAsync(
            async node => (await Simulation.RunAsync(node, "eth_estimateGas", call, BlockTag.Latest)).Count(),
            cancellationToken
        );

        // Too little gas loses the fee; too much costs nothing.
        return estimates.Then<Gas>(poll => new Gas(poll.AtMost(units => units)));
    }

    /// <summary>The gas limit for a call with this estimate: it has room for state that changes before the call is mined.</summary>
    public Task<Outcome<Gas>> GasLimitAsync(EvmCall call, Gas estimate, CancellationToken cancellationToken = default) =>
        _margins.LimitAsync(call, estimate, cancellationToken);

    /// <summary>The wei that a rollup charges beside gas for publishing a transaction on its parent chain; 0 on other chains.</summary>
    public async Task<Outcome<UInt256>> DataFeeAsync(EthereumTransaction transaction, CancellationToken cancellationToken = default)
    {
        if (_hasNoDataFee)
            return UInt256.Zero;
        var oracle = Settings.DataFeeOracle is { } named ? EthereumAddress.Parse(named).Value : OpStackOracle;
        var fee = await NumberAsync(
            new EvmCall(oracle, Abi.Call(GetL1Fee, transaction.EncodeUnsigned())),
            BlockTag.Latest,
            cancellationToken
        );
        if (Settings.DataFeeOracle is not null)
            return fee;

        // Where a gateway forbids calls, the oracle's code still tells whether this is a rollup.
        var isAbsent = fee.Refusal?.Code switch
        {
            RefusalCode.ChainUnknown => true,
            RefusalCode.ChainRefused => (await CodeAsync(oracle, BlockTag.Latest, cancellationToken)).Is(out var code, out _)
                && code.Length == 0,
            _ => false,
        };
        if (!isAbsent)
            return fee;
        _hasNoDataFee = true;
        return UInt256.Zero;
    }

    /// <summary>The profile's forks that the newest block has.</summary>
    internal async Task<Outcome<GasFork[]>> ForksAsync(CancellationToken cancellationToken)
    {
        var counts = await _nodes.GatherAsync(CountAsync, cancellationToken);
        return counts.Then<GasFork[]>(poll => Profile.Forks.Take(poll.AtMost(count => count)).ToArray());

        async Task<int> CountAsync(RpcNode node)
        {
            var header = await BlockOfAsync(node, BlockTag.Latest);
            return Profile.Forks.Count(fork => header.Member(fork.HeaderMember) is not null);
        }
    }

    private async Task<Outcome<Gas>> EstimateLimitAsync(EvmCall call, CancellationToken cancellationToken) =>
        (await EstimateAsync(call, cancellationToken)).Is(out var estimate, out var refusal)
            ? await GasLimitAsync(call, estimate, cancellationToken)
            : refusal;

    private async Task<Outcome<FeeMarket>> MarketAsync(Urgency urgency, CancellationToken cancellationToken) =>
        (await _nodes.GatherAsync(node => FeeMarket.AskAsync(node, urgency), cancellationToken)).Then<FeeMarket>(poll => new FeeMarket(
            poll.AtLeast(market => market.BaseFee),
            poll.AtLeast(market => market.Tip)
        ));
}

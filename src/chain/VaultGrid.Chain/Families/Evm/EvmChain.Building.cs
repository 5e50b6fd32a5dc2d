namespace VaultGrid.Chain.Evm;

// Unsigned transactions. The nonce is the caller's to choose and to remember.
public sealed partial class EvmChain
{
    /// <summary>
    /// Simulates a call, prices it and checks that its sender can pay: <c>chain.reverted</c>, <c>chain.fee</c>, <c>chain.funds</c>. What
    /// the account has pending isn't counted.
    /// </summary>
    public async Task<Outcome<PreparedTransaction>> PrepareAsync(
        EvmCall call,
        ulong nonce,
        Urgency urgency = Urgency.Normal,
        CancellationToken cancellationToken = default
    )
    {
        var from = call.From ?? throw new ArgumentException("A transaction has a sender.", nameof(call));
        var (funds, pricing) = (
            BalanceAsync(from, cancellationToken: cancellationToken),
            PriceAsync(call, nonce, urgency, cancellationToken)
        );
        if (call.Tokens is var (token, amount) && await TransferFaultAsync(call, from, token, amount, cancellationToken) is { } fault)
            return fault;
        if (!(await funds).Is(out var balance, out var refusal))
            return refusal;
        if (balance < call.Value)
            return Lacking(from, Settings.CoinAsset, balance, call.Value, "and the fee");
        if (!(await pricing).Is(out var prepared, out refusal))
            return refusal;

        var cost = call.Value.Plus(prepared.MostFee);
        return balance < cost ? Lacking(from, Settings.CoinAsset, balance, cost, "with the fee") : prepared;
    }

    /// <summary>
    /// The same for a caller that knows the fees, its balances and its tokens' decimals: only the call is simulated. It has nonce 0.
    /// </summary>
    public async Task<Outcome<PreparedTransaction>> SimulateAsync(EvmCall call, GasFees fees, CancellationToken cancellationToken = default)
    {
        var pricing = PriceAsync(call, fees, cancellationToken);
        if (call.Tokens is var (token, _) && await TrialFaultAsync(call, token, cancellationToken) is { } fault)
            return fault;
        return await pricing;
    }

    /// <summary>
    /// A transfer of all that an account has of an asset. Of the coin, the part of <see cref="PreparedTransaction.MostFee"/> that isn't
    /// charged stays behind.
    /// </summary>
    public async Task<Outcome<PreparedTransaction>> PrepareSweepAsync(
        EthereumAddress from,
        EthereumAddress to,
        Asset asset,
        ulong nonce,
        Urgency urgency = Urgency.Normal,
        CancellationToken cancellationToken = default
    )
    {
        if (!(await BalanceAsync(from, asset, BlockTag.Latest, cancellationToken)).Is(out var balance, out var refusal))
            return refusal;
        if (balance.IsZero)
            return new Refusal(RefusalCode.ChainFunds, $"{from} has no {asset.Symbol}");
        if (asset.Contract is not null)
            return await PrepareAsync(EvmCall.Transfer(from, to, asset, balance), nonce, urgency, cancellationToken);

        // Simulated with half of it: rollups want their data fee left over even in a simulation.
        var trial = EvmCall.Transfer(from, to, asset, balance.Divide(2, out _));
        if (!(await PriceAsync(trial, nonce, urgency, cancellationToken)).Is(out var priced, out refusal))
            return refusal;
        if (!balance.TrySubtract(priced.MostFee, out var rest) || rest.IsZero)
            return Lacking(from, asset, balance, priced.MostFee, "for the fee alone");
        return priced with { Transaction = (TransactionDraft.Of(priced.Transaction) with { Call = trial with { Value = rest } }).Build() };
    }

    /// <summary>
    /// Checks a transaction that somebody else has built and priced, without simulating it. It is refused where the next block couldn't
    /// take it for its chain, its gas or its price: <c>chain.mismatch</c>, <c>transaction.malformed</c>, <c>chain.fee</c>.
    /// </summary>
    public async Task<Outcome<PreparedTransaction>> CheckAsync(
        EthereumTransaction transaction,
        CancellationToken cancellationToken = default
    )
    {
        if ((ForeignChain(transaction) ?? await GasFaultAsync(transaction, cancellationToken)) is { } fault)
            return fault;
        if (!(await BaseFeeAsync(cancellationToken)).Is(out var baseFee, out var refusal))
            return refusal;
        if (transaction.GasPriceLimit < baseFee.Wei)
        {
            var offer = new GasPrice(transaction.GasPriceLimit);
            return new Refusal(RefusalCode.ChainFee, $"the transaction offers {offer} for gas, less than the base fee of {baseFee}");
        }

        var dataFee = await DataFeeAsync(transaction, cancellationToken);
        return dataFee.Then<PreparedTransaction>(fee => new PreparedTransaction(transaction, fee));
    }

    private async Task<Refusal?> GasFaultAsync(EthereumTransaction transaction, CancellationToken cancellationToken)
    {
        if (TransactionWarnings.WhyUnsendable(transaction) is { } why && !await ForkTakesAsync(transaction, cancellationToken))
            return new Refusal(RefusalCode.TransactionMalformed, why);
        if (transaction.GasLimit <= Gas.Eip7825Cap)
            return null;

        var limits = await _nodes.GatherAsync(
            async node => (await BlockOfAsync(node, BlockTag.Latest)).Count("gasLimit"),
            cancellationToken
        );
        if (!limits.Is(out var poll, out var refusal))
            return refusal;
        var most = poll.AtLeast(limit => limit);
        return transaction.GasLimit > most
            ? new Refusal(RefusalCode.TransactionMalformed, $"the gas limit is above a whole block's of {most}")
            : null;
    }

    // The limits that a transaction alone is held to are those before all forks. Blobs and authorisations stay under them.
    private async Task<bool> ForkTakesAsync(EthereumTransaction transaction, CancellationToken cancellationToken) =>
        transaction is not (Eip4844Transaction or Eip7702Transaction)
        && await ForksAsync(cancellationToken) is { Refusal: null, Value: [.., var newest] }
        && (await EstimateAsync(Nothing(default), cancellationToken)).Is(out var cheapest, out _)
        && newest.MayTake(transaction, cheapest);

    private static EvmCall Nothing(EthereumAddress account) => new(account) { From = account };

    private static Refusal Lacking(EthereumAddress account, Asset asset, UInt256 has, UInt256 needs, string what) =>
        new(RefusalCode.ChainFunds, $"{account} has {asset.Show(has)} and needs {asset.Show(needs)} {what}");

    private async Task<Outcome<PreparedTransaction>> PriceAsync(
        EvmCall call,
        ulong nonce,
        Urgency urgency,
        CancellationToken cancellationToken
    )
    {
        var (estimate, offer) = (EstimateLimitAsync(call, cancellationToken), FeesAsync(urgency, cancellationToken));
        if (!(await estimate).Is(out var gas, out var refusal) || !(await offer).Is(out var fees, out refusal))
            return refusal;
        return await BuildAsync(new TransactionDraft(ChainId, nonce, call, gas, fees), cancellationToken);
    }

    private async Task<Outcome<PreparedTransaction>> PriceAsync(EvmCall call, GasFees fees, CancellationToken cancellationToken) =>
        (await EstimateLimitAsync(call, cancellationToken)).Is(out var gas, out var refusal)
            ? await BuildAsync(new TransactionDraft(ChainId, 0, call, gas, fees), cancellationToken)
            : refusal;

    private async Task<Outcome<PreparedTransaction>> BuildAsync(TransactionDraft draft, CancellationToken cancellationToken)
    {
        if (!draft.Build().Checked().Is(out var transaction, out var refusal))
            return refusal;
        return (await DataFeeAsync(transaction, cancellationToken)).Then<PreparedTransaction>(dataFee => new PreparedTransaction(
            transaction,
            dataFee
        ));
    }

    private async Task<Refusal?> TransferFaultAsync(
        EvmCall call,
        EthereumAddress from,
        Asset token,
        UInt256 amount,
        CancellationToken cancellationToken
    )
    {
        var (funds, trial) = (
            BalanceAsync(from, token, BlockTag.Latest, cancellationToken),
            TrialFaultAsync(call, token, cancellationToken)
        );
        if (await CheckDecimalsAsync(token, cancellationToken) is { } doubt)
            return doubt;
        if (!(await funds).Is(out var balance, out var refusal))
            return refusal;
        return balance < amount ? Lacking(from, token, balance, amount, "for the transfer") : await trial;
    }

    private async Task<Refusal?> TrialFaultAsync(EvmCall call, Asset token, CancellationToken cancellationToken)
    {
        if (!(await CallAsync(call, BlockTag.Latest, cancellationToken)).Is(out var result, out var refusal))
            return refusal;

        // USDT returns nothing when it succeeds.
        return result.Length > 0 && !result.AsSpan().ContainsAnyExcept((byte)0)
            ? new Refusal(RefusalCode.ChainReverted, $"the call would fail: {token.Symbol} answers the transfer with false")
            : null;
    }
}

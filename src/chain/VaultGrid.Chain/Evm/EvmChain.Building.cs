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

    // State changes while people approve: a payee who empties a token balance makes the transfer fill a fresh slot. A plain transfer runs
    // no code and can't get dearer.
    private static Gas WithMargin(Gas estimate)
    {
        const ulong PlainTransfer = 21_000,
            FreshSlot = 22_100,
            Eip7825Cap = 1 << 24;
        var raised = estimate.Units + Math.Max(estimate.Units / 5, FreshSlot);
        return estimate.Units <= PlainTransfer ? estimate : new(estimate.Units <= Eip7825Cap ? Math.Min(raised, Eip7825Cap) : raised);
    }

    private static Refusal Lacking(EthereumAddress account, Asset asset, UInt256 has, UInt256 needs, string what) =>
        new(RefusalCode.ChainFunds, $"{account} has {asset.Show(has)} and needs {asset.Show(needs)} {what}");

    private async Task<Outcome<PreparedTransaction>> PriceAsync(
        EvmCall call,
        ulong nonce,
        Urgency urgency,
        CancellationToken cancellationToken
    )
    {
        var (estimate, offer) = (EstimateAsync(call, cancellationToken), FeesAsync(urgency, cancellationToken));
        if (!(await estimate).Is(out var gas, out var refusal) || !(await offer).Is(out var fees, out refusal))
            return refusal;
        if (!new TransactionDraft(ChainId, nonce, call, WithMargin(gas), fees).Build().Checked().Is(out var transaction, out refusal))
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
            CallAsync(call, BlockTag.Latest, cancellationToken)
        );

        // ERC-20 leaves it to a token whether it tells its decimals.
        if (
            (await DecimalsAsync(token.Contract!.Value, cancellationToken)).Is(out var decimals, out var refusal)
            && decimals != token.Decimals
        )
            return new Refusal(
                RefusalCode.ChainMismatch,
                $"the contract of {token.Symbol} has {decimals} decimals, and the settings say {token.Decimals}"
            );
        if (refusal is { Code: not RefusalCode.ChainReverted })
            return refusal;

        if (!(await funds).Is(out var balance, out refusal))
            return refusal;
        if (balance < amount)
            return Lacking(from, token, balance, amount, "for the transfer");
        if (!(await trial).Is(out var result, out refusal))
            return refusal;

        // USDT returns nothing when it succeeds.
        return result.Length > 0 && !result.AsSpan().ContainsAnyExcept((byte)0)
            ? new Refusal(RefusalCode.ChainReverted, $"the call would fail: {token.Symbol} answers the transfer with false")
            : null;
    }
}

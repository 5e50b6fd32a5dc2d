namespace VaultGrid.Chain.Evm;

// Unsigned transactions. The nonce is the caller's to choose and to remember.
public sealed partial class EvmChain
{
    /// <summary>Simulates a call, prices it and checks that its sender can pay: <c>chain.reverted</c>, <c>chain.fee</c>, <c>chain.funds</c>. What the account has pending isn't counted.</summary>
    public async Task<Outcome<PreparedTransaction>> PrepareAsync(EvmCall call, ulong nonce, Urgency urgency = Urgency.Normal, CancellationToken cancellationToken = default)
    {
        var from = call.From ?? throw new ArgumentException("A transaction has a sender.", nameof(call));
        var (funds, pricing) = (BalanceAsync(from, cancellationToken: cancellationToken), PriceAsync(call, nonce, urgency, cancellationToken));
        if (call.Tokens is var (token, amount) && await TransferFaultAsync(call, from, token, amount, cancellationToken) is { } fault) return fault;
        if (!(await funds).Is(out var balance, out var refusal)) return refusal;
        if (balance < call.Value) return Lacking(from, Settings.CoinAsset, balance, call.Value, "and the fee");
        if (!(await pricing).Is(out var prepared, out refusal)) return refusal;

        var cost = call.Value.Plus(prepared.MostFee);
        return balance < cost ? Lacking(from, Settings.CoinAsset, balance, cost, "with the fee") : prepared;
    }

    /// <summary>A transfer of all that an account has of an asset. Of the coin, the part of <see cref="PreparedTransaction.MostFee"/> that isn't charged stays behind.</summary>
    public async Task<Outcome<PreparedTransaction>> PrepareSweepAsync(
        EthereumAddress from, EthereumAddress to, Asset asset, ulong nonce, Urgency urgency = Urgency.Normal, CancellationToken cancellationToken = default)
    {
        if (!(await BalanceAsync(from, asset, BlockTag.Latest, cancellationToken)).Is(out var balance, out var refusal)) return refusal;
        if (balance.IsZero) return new Refusal(RefusalCode.ChainFunds, $"{from} has no {asset.Symbol}");
        if (asset.Contract is not null) return await PrepareAsync(EvmCall.Transfer(from, to, asset, balance), nonce, urgency, cancellationToken);

        // Simulated with half of it: rollups want their data fee left over even in a simulation.
        var trial = EvmCall.Transfer(from, to, asset, balance.Divide(2, out _));
        if (!(await PriceAsync(trial, nonce, urgency, cancellationToken)).Is(out var priced, out refusal)) return refusal;
        if (!balance.TrySubtract(priced.MostFee, out var rest) || rest.IsZero) return Lacking(from, asset, balance, priced.MostFee, "for the fee alone");
        return priced with { Transaction = (TransactionDraft.Of(priced.Transaction) with { Call = trial with { Value = rest } }).Build() };
    }

    /// <summary>The same transaction with fees that replace <paramref name="last"/>, the dearest version so far. <c>chain.fee</c> where that takes more wei than <paramref name="feeCeiling"/>.</summary>
    public async Task<Outcome<EthereumTransaction>> SpeedUpAsync(EthereumTransaction last, UInt256? feeCeiling = null, CancellationToken cancellationToken = default) =>
        DraftOf(last).Is(out var draft, out var refusal) ? await OutbidAsync(draft, feeCeiling, cancellationToken) : refusal;

    /// <summary>A transfer of nothing to the sender that replaces <paramref name="last"/>, priced as <see cref="SpeedUpAsync"/> does.</summary>
    public async Task<Outcome<EthereumTransaction>> CancelAsync(EthereumAddress from, EthereumTransaction last, UInt256? feeCeiling = null, CancellationToken cancellationToken = default)
    {
        var nothing = new EvmCall(from) { From = from };
        if (!DraftOf(last).Is(out var draft, out var refusal) || !(await EstimateAsync(nothing, cancellationToken)).Is(out var gas, out refusal)) return refusal;
        return await OutbidAsync(draft with { Call = nothing, Gas = WithMargin(gas), AccessList = [] }, feeCeiling, cancellationToken);
    }

    // State changes while people approve: a payee who empties a token balance makes the transfer fill a fresh slot. A plain transfer runs no code and can't get dearer.
    private static Gas WithMargin(Gas estimate)
    {
        const ulong PlainTransfer = 21_000, FreshSlot = 22_100, Eip7825Cap = 1 << 24;
        var raised = estimate.Units + Math.Max(estimate.Units / 5, FreshSlot);
        return estimate.Units <= PlainTransfer ? estimate : new(estimate.Units <= Eip7825Cap ? Math.Min(raised, Eip7825Cap) : raised);
    }

    private static Refusal Lacking(EthereumAddress account, Asset asset, UInt256 has, UInt256 needs, string what) =>
        new(RefusalCode.ChainFunds, $"{account} has {asset.Show(has)} and needs {asset.Show(needs)} {what}");

    private async Task<Outcome<PreparedTransaction>> PriceAsync(EvmCall call, ulong nonce, Urgency urgency, CancellationToken cancellationToken)
    {
        var (estimate, offer) = (EstimateAsync(call, cancellationToken), FeesAsync(urgency, cancellationToken));
        if (!(await estimate).Is(out var gas, out var refusal) || !(await offer).Is(out var fees, out refusal)) return refusal;
        if (!new TransactionDraft(ChainId, nonce, call, WithMargin(gas), fees).Build().Checked().Is(out var transaction, out refusal)) return refusal;
        return (await DataFeeAsync(transaction, cancellationToken)).Then<PreparedTransaction>(dataFee => new PreparedTransaction(transaction, dataFee));
    }

    private async Task<Refusal?> TransferFaultAsync(EvmCall call, EthereumAddress from, Asset token, UInt256 amount, CancellationToken cancellationToken)
    {
        var (funds, trial) = (BalanceAsync(from, token, BlockTag.Latest, cancellationToken), CallAsync(call, BlockTag.Latest, cancellationToken));

        // ERC-20 leaves it to a token whether it tells its decimals.
        if ((await DecimalsAsync(token.Contract!.Value, cancellationToken)).Is(out var decimals, out var refusal) && decimals != token.Decimals)
            return new Refusal(RefusalCode.ChainMismatch, $"the contract of {token.Symbol} has {decimals} decimals, and the settings say {token.Decimals}");
        if (refusal is { Code: not RefusalCode.ChainReverted }) return refusal;

        if (!(await funds).Is(out var balance, out refusal)) return refusal;
        if (balance < amount) return Lacking(from, token, balance, amount, "for the transfer");
        if (!(await trial).Is(out var result, out refusal)) return refusal;

        // USDT returns nothing when it succeeds.
        return result.Length > 0 && !result.AsSpan().ContainsAnyExcept((byte)0) ? new Refusal(RefusalCode.ChainReverted, $"the call would fail: {token.Symbol} answers the transfer with false") : null;
    }

    private Outcome<TransactionDraft> DraftOf(EthereumTransaction last)
    {
        if (ForeignChain(last) is { } foreign) return foreign;
        return last is Eip155Transaction or Eip1559Transaction ? TransactionDraft.Of(last) : new Refusal(RefusalCode.InputUnsupported, "only transactions of types 0 and 2 are replaced");
    }

    private async Task<Outcome<EthereumTransaction>> OutbidAsync(TransactionDraft draft, UInt256? feeCeiling, CancellationToken cancellationToken)
    {
        var (most, limit) = feeCeiling is { } ceiling && ceiling < MaxGasPrice.Times(draft.Gas)
            ? (new GasPrice(ceiling.Divide(draft.Gas.Units, out _)), $"the fee ceiling of {Settings.CoinAsset.Show(ceiling)}")
            : (MaxGasPrice, "the chain's MaxFeeRate");
        return (await MarketAsync(Urgency.Fast, cancellationToken)).Then(market => market.Outbid(draft.Fees, most, limit)).Then(fees => (draft with { Fees = fees }).Build().Checked());
    }
}

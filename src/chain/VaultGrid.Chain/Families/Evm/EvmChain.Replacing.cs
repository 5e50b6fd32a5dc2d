using static VaultGrid.Chain.Evm.Saturating;

namespace VaultGrid.Chain.Evm;

// Transactions that take the place of one that waits.
public sealed partial class EvmChain
{
    /// <summary>
    /// The same transaction with fees that replace <paramref name="last"/>, the dearest version so far. It leaves room for a cancellation
    /// below <paramref name="feeCeiling"/>, in wei. <c>chain.fee</c> where it can't, or where it would stay under the base fee.
    /// </summary>
    public async Task<Outcome<EthereumTransaction>> SpeedUpAsync(
        EthereumTransaction last,
        UInt256? feeCeiling = null,
        CancellationToken cancellationToken = default
    )
    {
        if (!DraftOf(last).Is(out var draft, out var refusal))
            return refusal;
        if (!(await MarketAsync(Urgency.Fast, cancellationToken)).Is(out var market, out refusal))
            return refusal;

        var least = new GasPrice(Max(draft.Fees.MaxFee.Raised().Wei, market.BaseFee));
        var mayFall = least.Wei == market.BaseFee;
        var need = mayFall ? $"the next block's base fee is {least}" : $"a replacement must offer {least} for gas";
        if (least.Wei > MaxGasPrice.Wei)
            return TooDear($"{need}, and the chain's MaxFeeRate is {MaxGasPrice}", "cancel or raise that", mayFall);

        var most = Min(PriceWithin(feeCeiling, draft.Gas).Lowered().Wei, MaxGasPrice.Wei);
        return least.Wei > most
            ? AboveCeiling($"{need}, and a cancellation after it an eighth more", feeCeiling, least.Raised().Times(draft.Gas), mayFall)
            : (draft with { Fees = market.Outbid(draft.Fees, new(most)) }).Build().Checked();
    }

    /// <summary>
    /// A transfer of nothing to the sender that replaces <paramref name="last"/>; <c>chain.fee</c> where that takes more wei than
    /// <paramref name="feeCeiling"/>. It may stay under the base fee, since it takes the payment out of the pools all the same.
    /// </summary>
    public async Task<Outcome<EthereumTransaction>> CancelAsync(
        EthereumAddress from,
        EthereumTransaction last,
        UInt256? feeCeiling = null,
        CancellationToken cancellationToken = default
    )
    {
        var (nothing, offered) = (Nothing(from), GasFees.Of(last));
        if (ForeignChain(last) is { } foreign)
            return foreign;
        if (last is Eip4844Transaction)
            return new Refusal(
                RefusalCode.InputUnsupported,
                "blockchain nodes replace a transaction with blobs only by another with blobs"
            );
        if (!(await EstimateAsync(nothing, cancellationToken)).Is(out var estimate, out var refusal))
            return refusal;
        if (!(await MarketAsync(Urgency.Fast, cancellationToken)).Is(out var market, out refusal))
            return refusal;

        // It uses the nonce even if it runs out of gas, so it needs no room for dearer state. Signers warn of less than a transfer's gas.
        var gas = new Gas(Math.Max(estimate.WithMargin().Units, Math.Min(last.GasLimit, Gas.PlainTransfer.Units)));
        var least = offered.MaxFee.Raised();
        var allowed = PriceWithin(feeCeiling, gas);
        if (least.Wei > allowed.Wei)
            return AboveCeiling($"a cancellation must offer {least} for gas", feeCeiling, least.Times(gas), mayFall: false);

        // A payment that offers MaxFeeRate can still be cancelled, by the one step beyond it.
        if (offered.MaxFee.Wei > MaxGasPrice.Wei)
            return TooDear($"a cancellation must offer {least} for gas", $"raise the chain's MaxFeeRate of {MaxGasPrice}", mayFall: false);
        var fees = market.Outbid(offered, new(Min(allowed.Wei, Max(MaxGasPrice.Wei, least.Wei))));
        return new TransactionDraft(ChainId, last.Nonce, nothing, gas, fees).Build().Checked();
    }

    // A node may estimate any gas, also none.
    private static GasPrice PriceWithin(UInt256? feeCeiling, Gas gas) =>
        new((feeCeiling ?? UInt256.MaxValue).Divide(Math.Max(gas.Units, 1), out _));

    // Waiting helps only against the base fee. The step above an earlier offer stays, whatever the market does.
    private static Refusal TooDear(string why, string action, bool mayFall) =>
        mayFall
            ? new(RefusalCode.ChainFee, $"{why}: wait, or {action}")
            : new(RefusalCode.ChainFee, $"{why}: {action}") { Reason = ReasonKind.Other };

    private Refusal AboveCeiling(string need, UInt256? feeCeiling, UInt256 needed, bool mayFall) =>
        TooDear(
            $"{need}, which the fee ceiling of {Settings.CoinAsset.Show(feeCeiling.GetValueOrDefault())} doesn't cover",
            $"give a fee ceiling of at least {Settings.CoinAsset.Show(needed)}",
            mayFall
        );

    private Outcome<TransactionDraft> DraftOf(EthereumTransaction last)
    {
        if (ForeignChain(last) is { } foreign)
            return foreign;
        return last is Eip155Transaction or Eip1559Transaction
            ? TransactionDraft.Of(last)
            : new Refusal(RefusalCode.InputUnsupported, "only transactions of types 0 and 2 are sped up");
    }
}

using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Chooses the most that a payment may spend on fees, with all its speed-ups and its cancellation.</summary>
internal static class FeeCeilings
{
    /// <summary>
    /// The default fee ceiling as a multiple of the first fee: room for a dozen of the smallest fee bumps that nodes accept.
    /// </summary>
    public const ulong DefaultFactor = 4;

    // The fee ceiling leaves room for a speed-up and a cancellation, even if each must add the whole fee of a cancellation.
    private const ulong CancelFactor = 3;

    public static Outcome<UInt256> Parse(ChainLink chain, string? wanted, UInt256 otherwise) =>
        wanted is null ? otherwise : chain.Coin.ParseAmount(wanted);

    // At fee rates of a few wei or satoshi, a multiple of the fee is less than the minimum increase for a replacement.
    public static Outcome<UInt256> ForOrder(ChainLink chain, OrderPayment order, Draft draft)
    {
        var usual = new[] { draft.MaxFee.Times(DefaultFactor), draft.CancelFee.Times(CancelFactor) }.Max();
        var least = new[] { draft.MaxFee, draft.CancelFee }.Max();
        return Parse(chain, order.FeeCeiling, usual)
            .Then<UInt256>(ceiling =>
                ceiling >= least
                    ? ceiling
                    : new Refusal(
                        RefusalCode.ChainFee,
                        $"the chain may take {chain.Coin.Words(draft.MaxFee)} now, and the ceiling of {chain.Coin.Words(ceiling)} must also leave room "
                            + $"to cancel: wait, or give a fee ceiling of at least {chain.Coin.Words(least)}"
                    )
            );
    }
}

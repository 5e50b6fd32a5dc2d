using System.Globalization;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Rules;

/// <summary>The highest fee on one chain for a permit with a limit, and with neither <c>fee</c> nor <c>by</c>.</summary>
/// <param name="Chain">The chain, as <see cref="Effects.Effect.Chain"/> has it.</param>
/// <param name="Amount">The ceiling in whole coins, such as <c>0.1</c>.</param>
/// <param name="Coin">The name of the chain's coin.</param>
public sealed record DefaultFeeCeiling(string Chain, string Amount, string Coin)
{
    /// <summary>A chain's ceiling in its coin's smallest unit. No fee is allowed where the chain is of no known family.</summary>
    /// <param name="chain">The chain; empty where nothing is paid.</param>
    /// <param name="declared">The policy's symbol for its coin; null where the policy has none.</param>
    internal static UInt256 MaxFeeOn(string chain, string? declared)
    {
        if (ChainFamilies.Find(chain) is not { } family)
            return UInt256.Zero;
        var ceiling = family.DefaultFeeCeilingOf(chain, declared);
        return WrittenAmount.Read(ceiling.Amount, family.CoinDecimals, ceiling.Coin).Value;
    }

    /// <summary>Such as <c>0.1 ETH on eip155:1</c>.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Amount} {Coin} on {Chain}");
}

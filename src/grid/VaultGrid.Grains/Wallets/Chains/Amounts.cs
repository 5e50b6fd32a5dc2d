using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Sums that stop at the ends of their range: what a node says may be any number.</summary>
internal static class Amounts
{
    public static UInt256 Plus(this UInt256 left, UInt256 right) => left.TryAdd(right, out var sum) ? sum : UInt256.MaxValue;

    public static UInt256 Minus(this UInt256 left, UInt256 right) => left.TrySubtract(right, out var rest) ? rest : UInt256.Zero;

    public static UInt256 Times(this UInt256 amount, ulong factor) => amount.TryMultiply(factor, out var product) ? product : UInt256.MaxValue;

    public static UInt256 Total(this IEnumerable<UInt256> amounts) => amounts.Aggregate(UInt256.Zero, Plus);

    public static AssetUnit Unit(this Asset asset) => new(asset.Symbol, asset.Decimals, asset.Contract?.ToString());

    public static string Words(this Asset asset, UInt256 amount) => $"{asset.Format(amount)} {asset.Symbol}";
}

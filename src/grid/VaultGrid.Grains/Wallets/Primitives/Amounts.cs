using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Amounts of assets. Sums stop at the ends of their range: what a node says may be any number.</summary>
internal static class Amounts
{
    public static UInt256 Minus(this UInt256 left, UInt256 right) => left.TrySubtract(right, out var rest) ? rest : UInt256.Zero;

    public static UInt256 Total(this IEnumerable<UInt256> amounts) => amounts.Aggregate(UInt256.Zero, Saturating.Plus);

    public static AssetUnit Unit(this Asset asset) => new(asset.Symbol, asset.Decimals, asset.ContractAddress);

    public static string Words(this Asset asset, UInt256 amount) => $"{asset.Format(amount)} {asset.Symbol}";
}

namespace VaultGrid.Chain.Evm;

/// <summary>Arithmetic on costs that stops at the greatest number, which no balance covers and no ceiling allows.</summary>
internal static class Saturating
{
    public static UInt256 Plus(this UInt256 left, UInt256 right) => left.TryAdd(right, out var sum) ? sum : UInt256.MaxValue;

    public static UInt256 Times(this UInt256 left, ulong right) => left.TryMultiply(right, out var product) ? product : UInt256.MaxValue;

    public static UInt256 Min(UInt256 left, UInt256 right) => left < right ? left : right;

    public static UInt256 Max(UInt256 left, UInt256 right) => left > right ? left : right;
}

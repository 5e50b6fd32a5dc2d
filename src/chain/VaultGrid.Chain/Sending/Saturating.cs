namespace VaultGrid.Chain.Evm;

/// <summary>Arithmetic on costs that stops at the greatest number, which no balance covers and no ceiling allows.</summary>
public static class Saturating
{
    /// <summary>The sum.</summary>
    public static UInt256 Plus(this UInt256 left, UInt256 right) => left.TryAdd(right, out var sum) ? sum : UInt256.MaxValue;

    /// <summary>The product.</summary>
    public static UInt256 Times(this UInt256 left, ulong right) => left.TryMultiply(right, out var product) ? product : UInt256.MaxValue;

    internal static UInt256 Min(UInt256 left, UInt256 right) => left < right ? left : right;

    internal static UInt256 Max(UInt256 left, UInt256 right) => left > right ? left : right;
}

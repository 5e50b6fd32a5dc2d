namespace VaultGrid.Client.Testing;

/// <summary>Arithmetic that stops at the ends of the range.</summary>
internal static class Amounts
{
    public static UInt256 Plus(this UInt256 one, UInt256 other) => one.TryAdd(other, out var sum) ? sum : UInt256.MaxValue;

    public static UInt256 Minus(this UInt256 one, UInt256 other) => one.TrySubtract(other, out var rest) ? rest : UInt256.Zero;

    public static UInt256 Total(this IEnumerable<UInt256> amounts) => amounts.Aggregate(UInt256.Zero, Plus);
}

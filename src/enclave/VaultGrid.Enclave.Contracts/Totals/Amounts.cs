using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Arithmetic on counts. A sum that doesn't fit is more than any limit, and a difference is never negative.</summary>
internal static class Amounts
{
    public static UInt256 Sum(UInt256 one, UInt256 other) => one.TryAdd(other, out var sum) ? sum : UInt256.MaxValue;

    public static UInt256 Excess(UInt256 one, UInt256 other) => one.TrySubtract(other, out var rest) ? rest : UInt256.Zero;

    public static UInt256 Product(UInt256 amount, uint factor) => amount.TryMultiply(factor, out var product) ? product : UInt256.MaxValue;

    public static UInt256 Max(UInt256 one, UInt256 other) => one > other ? one : other;

    public static UInt256 Min(UInt256 one, UInt256 other) => one < other ? one : other;

    public static WireWriter Amount(this WireWriter writer, UInt256 amount) => writer.Bytes(amount.ToMinimalBigEndian());

    public static UInt256 Amount(this ref WireReader reader)
    {
        var bytes = reader.Bytes(UInt256.Size);
        if (bytes is [0, ..])
            reader.Fail("an amount with a leading zero");
        return UInt256.FromBigEndian(bytes);
    }
}

using System.Buffers.Binary;
using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace VaultGrid.Crypto.Groups;

/// <summary>
/// A number of 256 bits in four limbs, lowest first, for loops that can't afford a locked block for each value. Keep secret ones in a
/// <see cref="SecretBytes"/>, and call <see cref="StackResidue.Wipe"/> after computing with them.
/// </summary>
[DebuggerDisplay("LimbScalar(redacted)")]
[method: MethodImpl(MethodImplOptions.AggressiveInlining)]
internal readonly struct LimbScalar(ulong l0, ulong l1, ulong l2, ulong l3)
{
    /// <summary>Bytes of the number, encoded and in memory.</summary>
    public const int Length = 32;

    public readonly ulong L0 = l0;
    public readonly ulong L1 = l1;
    public readonly ulong L2 = l2;
    public readonly ulong L3 = l3;

    public static LimbScalar One => new(1, 0, 0, 0);

    /// <summary>Reads the first 32 bytes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static LimbScalar FromBigEndian(ReadOnlySpan<byte> bytes) =>
        new(
            BinaryPrimitives.ReadUInt64BigEndian(bytes[24..]),
            BinaryPrimitives.ReadUInt64BigEndian(bytes[16..]),
            BinaryPrimitives.ReadUInt64BigEndian(bytes[8..]),
            BinaryPrimitives.ReadUInt64BigEndian(bytes)
        );

    /// <summary>Reads the first 32 bytes.</summary>
    public static LimbScalar FromLittleEndian(ReadOnlySpan<byte> bytes) =>
        new(
            BinaryPrimitives.ReadUInt64LittleEndian(bytes),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[8..]),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[16..]),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[24..])
        );

    /// <summary>This number for a bit of 1, and zero for a bit of 0, without a branch.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public LimbScalar TimesBit(ulong bit)
    {
        var mask = 0 - bit;
        return new(L0 & mask, L1 & mask, L2 & mask, L3 & mask);
    }

    /// <summary>Writes the first 32 bytes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteBigEndian(Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt64BigEndian(bytes[24..], L0);
        BinaryPrimitives.WriteUInt64BigEndian(bytes[16..], L1);
        BinaryPrimitives.WriteUInt64BigEndian(bytes[8..], L2);
        BinaryPrimitives.WriteUInt64BigEndian(bytes, L3);
    }

    /// <summary>Writes the first 32 bytes.</summary>
    public void WriteLittleEndian(Span<byte> bytes)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, L0);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[8..], L1);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[16..], L2);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[24..], L3);
    }
}

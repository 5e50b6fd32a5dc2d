using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace VaultGrid.Protocols.Dkls;

/// <summary>Strings of secret bits: no branch and no index depends on one. Bit m is bit m mod 8 of byte m/8, lowest first.</summary>
internal static class Bits
{
    // Bits of a vector: matrices are transposed in squares of this side.
    private const int Side = 128;

    /// <summary>Bit m: 0 or 1.</summary>
    public static int At(ReadOnlySpan<byte> bits, int m) => (bits[m >> 3] >> (m & 7)) & 1;

    /// <summary>target ⊕= bit·source, for a target of a multiple of 16 bytes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void XorIf(int bit, Span<byte> target, ReadOnlySpan<byte> source)
    {
        var mask = Vector128.Create((byte)-bit);
        for (var i = 0; i < target.Length; i += Vector128<byte>.Count)
            (Vector128.Create<byte>(target[i..]) ^ (Vector128.Create(source[i..]) & mask)).CopyTo(target[i..]);
    }

    /// <summary>target ⊕= source.</summary>
    public static void Xor(Span<byte> target, ReadOnlySpan<byte> source) => XorIf(1, target, source);

    /// <summary>Swaps two strings of one length if the bit is 1.</summary>
    public static void SwapIf(int bit, Span<byte> a, Span<byte> b)
    {
        XorIf(bit, a, b);
        XorIf(bit, b, a);
        XorIf(bit, a, b);
    }

    /// <summary>Transposes a matrix of 128 lines that is stored line by line: bit j of line i becomes bit i of line j.</summary>
    /// <param name="source">The matrix; a line has a multiple of 16 bytes.</param>
    /// <param name="target">As long as the source.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    public static void Transpose(ReadOnlySpan<byte> source, Span<byte> target)
    {
        var from = MemoryMarshal.Cast<byte, Vector128<ulong>>(source);
        var squares = from.Length / Side;
        for (var s = 0; s < squares; s++)
        {
            var square = MemoryMarshal.Cast<byte, Vector128<ulong>>(target).Slice(s * Side, Side);

            // The corners of blocks of 128, 64, … 2 bits are exchanged (Warren, Hacker's Delight, 7-3).
            for (var i = 0; i < Side / 2; i++)
            {
                var (upper, lower) = (from[(i * squares) + s], from[((i + (Side / 2)) * squares) + s]);
                square[i] = Vector128.Create(upper[0], lower[0]);
                square[i + (Side / 2)] = Vector128.Create(upper[1], lower[1]);
            }

            var mask = (ulong)uint.MaxValue;
            for (var half = Side / 4; half > 0; half /= 2, mask ^= mask << half)
                ExchangeCorners(square, half, Vector128.Create(mask));
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void ExchangeCorners(Span<Vector128<ulong>> square, int half, Vector128<ulong> mask)
    {
        for (var i = 0; i < Side; i = (i + half + 1) & ~half)
        {
            var difference = ((square[i] >>> half) ^ square[i + half]) & mask;
            square[i] ^= difference << half;
            square[i + half] ^= difference;
        }
    }
}

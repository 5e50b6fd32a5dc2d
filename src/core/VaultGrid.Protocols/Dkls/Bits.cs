using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace VaultGrid.Protocols.Dkls;

/// <summary>Strings of secret bits: no branch and no index depends on one. Bit m is bit m mod 8 of byte m/8, lowest first.</summary>
internal static class Bits
{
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

    /// <summary>Transposes a matrix that is stored line by line: bit j of line i becomes bit i of line j.</summary>
    /// <param name="source">The matrix; its lines have whole bytes.</param>
    /// <param name="lines">Its number of lines, a multiple of 8.</param>
    /// <param name="target">As long as the source.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Transpose(ReadOnlySpan<byte> source, int lines, Span<byte> target)
    {
        var (sourceWidth, targetWidth) = (source.Length / lines, lines / 8);
        for (var i = 0; i < targetWidth; i++)
        {
            for (var j = 0; j < sourceWidth; j++)
            {
                var block = 0UL;
                for (var k = 0; k < 8; k++)
                    block |= (ulong)source[(((8 * i) + k) * sourceWidth) + j] << (8 * k);

                // 8 × 8 bits: the corners of blocks of 2, 4 and 8 are exchanged (Warren, Hacker's Delight, 7-3).
                block = Exchange(block, 7, 0x00AA00AA00AA00AA);
                block = Exchange(block, 14, 0x0000CCCC0000CCCC);
                block = Exchange(block, 28, 0x00000000F0F0F0F0);

                for (var k = 0; k < 8; k++)
                    target[(((8 * j) + k) * targetWidth) + i] = (byte)(block >> (8 * k));
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong Exchange(ulong block, int distance, ulong mask)
    {
        var difference = (block ^ (block >> distance)) & mask;
        return block ^ difference ^ (difference << distance);
    }
}

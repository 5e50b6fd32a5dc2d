using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace VaultGrid.Protocols.Dkls;

/// <summary>The OT extension: a link's 128 base OTs become 704 for one multiplication (Dkls/SPEC.md, "Extension").</summary>
internal static class Extension
{
    /// <summary>The OTs of a multiplication: 256 + 2·128 + 3·64, for 128 computational and 64 statistical bits.</summary>
    public const int Rows = 704;

    /// <summary>Bytes of a row.</summary>
    public const int RowLength = LinkSecrets.DeltaLength;

    /// <summary>Bytes of a column, and of Bob's choices b.</summary>
    public const int ColumnLength = (Rows + MaskRows) / 8;

    /// <summary>Bytes of E = U ‖ b′ ‖ h′.</summary>
    public const int Length = MatrixLength + FoldedLength + Hash256.Length;

    // These rows only hide the others in the check.
    private const int MaskRows = 192;
    private const int Columns = LinkSecrets.Columns;
    private const int MatrixLength = Columns * ColumnLength;
    private const int FoldedLength = MaskRows / 8;
    private const int MixLength = Rows / 8;

    /// <summary>k1: binds the columns to the session, the link, the direction and Bob's commitment.</summary>
    public static Hash256 ColumnKey(Hash256 session, Hash256 link, int alice, int bob, Hash256 bobsCommitment) =>
        DklsHash.Of("columns", [.. session.AsSpan(), .. link.AsSpan(), (byte)alice, (byte)bob], bobsCommitment.AsSpan());

    /// <summary>h′ of an extension.</summary>
    public static ReadOnlySpan<byte> Proof(ReadOnlySpan<byte> extension) => extension[^Hash256.Length..];

    /// <summary>Bob extends: writes E for his choices.</summary>
    public static ExtensionDigest Write(LinkSecrets link, Hash256 k1, SecretBytes choices, Span<byte> extension)
    {
        using var zeros = Expand(k1, link.Zeros);
        using var masked = Expand(k1, link.Ones);
        Bits.Xor(masked.Span, zeros.Span);
        for (var c = 0; c < Columns; c++)
            Bits.Xor(masked.Span.Slice(c * ColumnLength, ColumnLength), choices.Span);
        masked.CopyTo(extension[..MatrixLength]);

        var k2 = MatrixKey(k1, extension);
        var mix = Mix(k2, stackalloc byte[MaskRows * MixLength]);
        using var rows = Transpose(zeros);
        using var folded = FoldRows(mix, rows);
        FoldBits(mix, choices.Span, extension.Slice(MatrixLength, FoldedLength));
        DklsHash.Of("check", k2.AsSpan(), folded.Span).CopyTo(extension[^Hash256.Length..]);
        return new(k2, extension[MatrixLength..].ToArray());
    }

    /// <summary>Bob's rows V_m. He computes them again for the answer, so that a waiting session holds 112 bytes and not 14 KB.</summary>
    public static SecretBytes BobsRows(LinkSecrets link, Hash256 k1)
    {
        using var zeros = Expand(k1, link.Zeros);
        return Transpose(zeros);
    }

    /// <summary>Alice's rows W_m = V_m ⊕ b_m·Δ.</summary>
    public static SecretBytes AlicesRows(LinkSecrets link, Hash256 k1, ReadOnlySpan<byte> extension)
    {
        using var columns = Expand(k1, link.Own);
        for (var c = 0; c < Columns; c++)
            Bits.XorIf(Bits.At(link.Delta.Span, c), columns.Span.Slice(c * ColumnLength, ColumnLength), extension[(c * ColumnLength)..]);
        return Transpose(columns);
    }

    /// <summary>The h′ that an honest Bob has sent, by Alice's rows. After a lie it depends on Δ, so it is a secret.</summary>
    public static SecretBytes ExpectedProof(LinkSecrets link, ExtensionDigest digest, SecretBytes rows)
    {
        using var folded = FoldRows(Mix(digest.MatrixKey, stackalloc byte[MaskRows * MixLength]), rows);
        for (var l = 0; l < MaskRows; l++)
            Bits.XorIf(Bits.At(digest.Check, l), folded.Span.Slice(l * RowLength, RowLength), link.Delta.Span);
        var proof = new SecretBytes(Hash256.Length);
        DklsHash.Of("check", digest.MatrixKey.AsSpan(), folded.Span).CopyTo(proof.Span);
        return proof;
    }

    /// <summary>What the multiplication is bound to, of an extension that came.</summary>
    public static ExtensionDigest Digest(Hash256 k1, ReadOnlySpan<byte> extension) =>
        new(MatrixKey(k1, extension), extension[MatrixLength..].ToArray());

    private static Hash256 MatrixKey(Hash256 k1, ReadOnlySpan<byte> extension) =>
        DklsHash.Of("matrix", k1.AsSpan(), extension[..MatrixLength]);

    // col(c, seed_c) for all c.
    private static SecretBytes Expand(Hash256 k1, SecretBytes seeds)
    {
        var columns = new SecretBytes(MatrixLength);
        KeyedShake.Expand(k1, 0, Columns, seeds.Span, columns.Span);
        return columns;
    }

    private static SecretBytes Transpose(SecretBytes columns)
    {
        var rows = new SecretBytes(MatrixLength);
        Bits.Transpose(columns.Span, rows.Span);
        return rows;
    }

    // M: public.
    private static Span<byte> Mix(Hash256 k2, Span<byte> mix)
    {
        KeyedShake.Expand(k2, 0, MaskRows, [], mix);
        return mix;
    }

    // Eight rows at a time: the 16 sums of each four are tabled, and each M_l picks two. Indexes depend on M only.
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private static SecretBytes FoldRows(ReadOnlySpan<byte> mix, SecretBytes rows)
    {
        var folded = new SecretBytes(MaskRows * RowLength);
        var source = MemoryMarshal.Cast<byte, Vector128<byte>>(rows.Span);
        var target = MemoryMarshal.Cast<byte, Vector128<byte>>(folded.Span);
        using var block = new SecretBytes(2 * 16 * RowLength);
        var low = MemoryMarshal.Cast<byte, Vector128<byte>>(block.Span)[..16];
        var high = MemoryMarshal.Cast<byte, Vector128<byte>>(block.Span).Slice(16, 16);
        source[Rows..].CopyTo(target);
        for (var m = 0; m < Rows; m += 8)
        {
            for (var subset = 1; subset < 16; subset++)
            {
                var (rest, row) = (subset & (subset - 1), m + BitOperations.TrailingZeroCount(subset));
                low[subset] = low[rest] ^ source[row];
                high[subset] = high[rest] ^ source[row + 4];
            }

            for (int l = 0, at = m / 8; l < target.Length; l++, at += MixLength)
            {
                var picks = mix[at];
                target[l] ^= low[picks & 15] ^ high[picks >> 4];
            }
        }
        return folded;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private static void FoldBits(ReadOnlySpan<byte> mix, ReadOnlySpan<byte> choices, Span<byte> folded)
    {
        var words = MemoryMarshal.Cast<byte, ulong>(choices);
        folded.Clear();
        for (var l = 0; l < MaskRows; l++)
        {
            var line = MemoryMarshal.Cast<byte, ulong>(mix.Slice(l * MixLength, MixLength));
            var sum = 0UL;
            for (var i = 0; i < line.Length; i++)
                sum ^= line[i] & words[i];
            var bit = (BitOperations.PopCount(sum) & 1) ^ Bits.At(choices, Rows + l);
            folded[l / 8] |= (byte)(bit << (l % 8));
        }
    }
}

/// <summary>The public values of an extension that its multiplication is bound to.</summary>
/// <param name="MatrixKey">k2.</param>
/// <param name="Check">b′ ‖ h′.</param>
internal sealed record ExtensionDigest(Hash256 MatrixKey, byte[] Check)
{
    /// <summary>k3.</summary>
    public Hash256 PadKey(Hash256 alicesCommitment) => DklsHash.Of("pads", [.. MatrixKey.AsSpan(), .. Check], alicesCommitment.AsSpan());
}

using System.Buffers.Binary;
using System.Numerics;
using System.Security.Cryptography;

namespace VaultGrid.Model.Certificates;

/// <summary>
/// RSA-PSS with SHA-256 in all places and a salt of any length (RFC 8017): many TPMs take the longest that fits, and .NET verifies the
/// length of the hash alone.
/// Works on public values only.
/// </summary>
internal static class PssSignature
{
    private const byte Trailer = 0xbc;

    private static readonly BigInteger Exponent = 65537;

    /// <summary>The length of a signature's salt; null where the signature isn't the key's over the digest.</summary>
    /// <param name="modulus">Big-endian, its first byte not zero; the exponent is 65537.</param>
    /// <param name="digest">SHA-256 of what was signed.</param>
    /// <param name="signature">As long as the modulus.</param>
    public static int? SaltLength(ReadOnlySpan<byte> modulus, ReadOnlySpan<byte> digest, ReadOnlySpan<byte> signature)
    {
        var (n, s) = (Number(modulus), Number(signature));
        if (signature.Length != modulus.Length || s >= n)
            return null;

        // §8.1.2, step 2: emBits is one less than the modulus has.
        var bits = (int)n.GetBitLength() - 1;
        var encoded = new byte[(bits + 7) / 8];
        var opened = BigInteger.ModPow(s, Exponent, n).ToByteArray(isUnsigned: true, isBigEndian: true);
        if (opened.Length > encoded.Length)
            return null;
        opened.CopyTo(encoded, encoded.Length - opened.Length);
        return SaltLength(encoded, (8 * encoded.Length) - bits, digest);
    }

    // §9.1.2. Steps 4 to 6: the trailer, and the leftmost bits, which are zero.
    private static int? SaltLength(Span<byte> encoded, int unused, ReadOnlySpan<byte> digest)
    {
        var masked = encoded[..^(SHA256.HashSizeInBytes + 1)];
        var hash = encoded[masked.Length..^1];
        if (encoded[^1] != Trailer || masked[0] >> (8 - unused) != 0)
            return null;

        // Steps 7 to 10: the mask off, then zeros, 01 and the salt.
        Unmask(masked, hash);
        masked[0] &= (byte)(0xff >> unused);
        var separator = masked.IndexOfAnyExcept((byte)0);
        if (separator < 0 || masked[separator] != 1)
            return null;
        var salt = masked[(separator + 1)..];

        // Steps 12 to 14.
        return SHA256.HashData([.. new byte[8], .. digest, .. salt]).AsSpan().SequenceEqual(hash) ? salt.Length : null;
    }

    // MGF1 (appendix B.2.1).
    private static void Unmask(Span<byte> masked, ReadOnlySpan<byte> seed)
    {
        Span<byte> input = [.. seed, 0, 0, 0, 0];
        Span<byte> mask = stackalloc byte[SHA256.HashSizeInBytes];
        for (var at = 0; at < masked.Length; at++)
        {
            var (block, offset) = Math.DivRem(at, mask.Length);
            if (offset == 0)
            {
                BinaryPrimitives.WriteInt32BigEndian(input[^sizeof(int)..], block);
                SHA256.HashData(input, mask);
            }

            masked[at] ^= mask[offset];
        }
    }

    private static BigInteger Number(ReadOnlySpan<byte> bytes) => new(bytes, isUnsigned: true, isBigEndian: true);
}

using System.Buffers.Binary;
using System.Security.Cryptography;
using VaultGrid.Crypto.Merkle;

namespace VaultGrid.Tunnels;

/// <summary>
/// One Lamport key, at a place in the trees: 256 pairs of secrets, of which a signature shows one each. It signs one digest, ever.
/// </summary>
internal readonly record struct LamportLeaf(int Level, uint Index)
{
    public const int SignatureLength = Values * Size;

    private const int Size = Hash256.Length,
        Values = 2 * 8 * Size,
        Prefix = 8;
    private const byte SecretStep = 0,
        ImageStep = 1;

    /// <summary>The hash of its public key.</summary>
    public Hash256 Hash(SecretBytes seed) => MerkleHash.Leaf(Expand(seed, _ => false));

    /// <summary>The public key, with the secrets that the digest's bits choose in place of their images.</summary>
    public byte[] Sign(SecretBytes seed, Hash256 digest) => Expand(seed, value => IsShown(digest, value));

    /// <summary>The hash of the only public key under which this is a signature of the digest.</summary>
    public Hash256 Recover(ReadOnlySpan<byte> signature, Hash256 digest)
    {
        using var sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var key = signature.ToArray();
        for (var value = 0; value < Values; value++)
        {
            if (IsShown(digest, value))
                Step(sha, ImageStep, value, signature.Slice(value * Size, Size), key.AsSpan(value * Size, Size));
        }

        return MerkleHash.Leaf(key);
    }

    private static bool IsShown(Hash256 digest, int value) => ((digest.AsSpan()[value / 16] >> (7 - (value / 2 % 8))) & 1) == value % 2;

    private byte[] Expand(SecretBytes seed, Func<int, bool> isShown)
    {
        using var sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        using var secret = new SecretBytes(Size);
        var values = new byte[SignatureLength];
        for (var value = 0; value < Values; value++)
        {
            Step(sha, SecretStep, value, seed.Span, secret.Span);
            if (isShown(value))
                secret.CopyTo(values.AsSpan(value * Size, Size));
            else
                Step(sha, ImageStep, value, secret.Span, values.AsSpan(value * Size, Size));
        }

        GC.KeepAlive(seed);
        return values;
    }

    // Every hash names its place, so that a guess can be tried against one image only.
    private void Step(IncrementalHash sha, byte step, int value, ReadOnlySpan<byte> input, Span<byte> output)
    {
        Span<byte> place = stackalloc byte[Prefix];
        (place[0], place[1]) = (step, (byte)Level);
        BinaryPrimitives.WriteUInt32BigEndian(place[2..], Index);
        BinaryPrimitives.WriteUInt16BigEndian(place[6..], (ushort)value);
        sha.AppendData(place);
        sha.AppendData(input);
        sha.GetHashAndReset(output);
    }
}

using System.Buffers.Binary;
using System.Security.Cryptography;

namespace VaultGrid.Node;

/// <summary>What the store keeps of an ECDSA signature between cycles: the seed of all its draws, and what it has heard and said.</summary>
/// <param name="stored">The entry of <see cref="OpenSessions"/>, which this changes in place.</param>
internal sealed class EcdsaSession(SecretBytes stored)
{
    private const int SeedLength = 32,
        ExpiryAt = SeedLength,
        HeardAt = ExpiryAt + sizeof(long),
        SaidAt = HeardAt + Transcript.Length;

    /// <summary>When its instruction expires.</summary>
    public DateTimeOffset Expires => DateTimeOffset.FromUnixTimeSeconds(BinaryPrimitives.ReadInt64BigEndian(stored.Span[ExpiryAt..]));

    /// <summary>The header, and then the other signer's letters.</summary>
    public Transcript Heard
    {
        get => Transcript.Read(stored.Span[HeardAt..]);
        set => value.Write(stored.Span[HeardAt..]);
    }

    /// <summary>This node's own letters.</summary>
    public Transcript Said
    {
        get => Transcript.Read(stored.Span[SaidAt..]);
        set => value.Write(stored.Span[SaidAt..]);
    }

    public static Hash256 NameOf(Hash256 instruction, Hash256 value) =>
        Hash256.Of("remote-ecdsa-session", new WireWriter().Hash(instruction).Hash(value).Written);

    public static SecretBytes Draw(RandomNumberGenerator random, DateTimeOffset expires)
    {
        var stored = new SecretBytes(SaidAt + Transcript.Length);
        random.GetBytes(stored.Span[..SeedLength]);
        BinaryPrimitives.WriteInt64BigEndian(stored.Span[ExpiryAt..], expires.ToUnixTimeSeconds());
        return stored;
    }

    /// <summary>A generator that gives the same bytes in every cycle.</summary>
    public RandomNumberGenerator Draws()
    {
        var seed = new SecretBytes(SeedLength);
        stored.Span[..SeedLength].CopyTo(seed.Span);
        return new SeededDraws(seed);
    }

    private sealed class SeededDraws(SecretBytes seed) : RandomNumberGenerator
    {
        private uint _drawn;

        public override void GetBytes(byte[] data) => GetBytes(data.AsSpan());

        public override void GetBytes(Span<byte> data)
        {
            var info = new WireWriter().Fixed("VaultGrid/v1/remote-ecdsa-draw\0"u8).U32(_drawn++).ToArray();
            using var bytes = HkdfSha256.Derive(seed, [], info, data.Length);
            bytes.Span.CopyTo(data);
        }

        protected override void Dispose(bool disposing)
        {
            seed.Dispose();
            base.Dispose(disposing);
        }
    }
}

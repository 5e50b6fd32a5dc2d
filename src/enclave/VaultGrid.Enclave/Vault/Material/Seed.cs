using System.Diagnostics;

namespace VaultGrid.Enclave;

/// <summary>The material of a copied key (a B key): a BIP-32 root seed.</summary>
[DebuggerDisplay("Seed(redacted)")]
internal sealed class Seed : ClusterSecret
{
    /// <summary>Bytes of a seed.</summary>
    public const int Length = 32;

    private Seed(SecretBytes secret)
        : base(secret) => Fingerprint = FingerprintOf(secret);

    /// <inheritdoc/>
    public override Hash256 Fingerprint { get; }

    /// <inheritdoc/>
    public override ClusterSet? Clusters => null;

    /// <summary>Draws a seed.</summary>
    public static Seed Generate() => new(SecretBytes.Random(Length));

    /// <summary>Takes a seed that was stored or copied. The bytes stay the caller's where they are refused.</summary>
    public static Outcome<Seed> Open(SecretBytes secret) =>
        secret.Length == Length ? new Seed(secret) : new Refusal(RefusalCode.InputMalformed, $"a root seed has {Length} bytes");

    /// <summary>
    /// The private key at a path, which the caller disposes of. <see cref="NodeCache"/> keeps those that are needed again.
    /// </summary>
    public Outcome<ExtendedPrivateKey> Derive(DerivationPath path)
    {
        if (!Secret.TryTake(out var lease))
            return new Refusal(RefusalCode.PhaseRefused, "the key was destroyed");
        using (lease)
        {
            using var root = RootOf(lease.Value);
            return root.Derive(path);
        }
    }

    /// <inheritdoc/>
    public override Outcome<ExtendedPublicKey> PublicKeyAt(DerivationPath path) =>
        Derive(path)
            .Then<ExtendedPublicKey>(derived =>
            {
                using (derived)
                    return derived.ToPublic();
            });

    /// <inheritdoc/>
    protected override Outcome<Done> Check(SecretBytes stored, KeyEvidence evidence, ClusterId cluster) =>
        FingerprintOf(stored) == Fingerprint
            ? default(Done)
            : new Refusal(RefusalCode.KeyBroken, "its seed is not the one that its creation record names");

    // One seed in 2^127 leads to no root, and nobody can find it.
    private static ExtendedPrivateKey RootOf(SecretBytes seed) => ExtendedPrivateKey.FromSeed(seed).Value;

    private static Hash256 FingerprintOf(SecretBytes seed)
    {
        using var root = RootOf(seed);
        var extended = root.ToPublic();
        return BirthRecord.FingerprintOf(extended.PublicKey.Compressed, extended.ChainCode);
    }
}

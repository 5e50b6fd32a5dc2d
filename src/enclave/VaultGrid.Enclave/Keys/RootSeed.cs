namespace VaultGrid.Enclave;

/// <summary>The secret of a B key: a BIP-32 root seed of 32 bytes.</summary>
internal static class RootSeed
{
    /// <summary>Bytes of a seed.</summary>
    public const int Length = 32;

    /// <summary>Draws a seed.</summary>
    public static (SecretBytes Seed, Hash256 Fingerprint) Generate()
    {
        var seed = SecretBytes.Random(Length);
        return (seed, Fingerprint(seed).Value);
    }

    /// <summary>The fingerprint of the root that a seed leads to.</summary>
    public static Outcome<Hash256> Fingerprint(SecretBytes seed)
    {
        if (seed.Length != Length)
            return new Refusal(RefusalCode.InputMalformed, $"a root seed has {Length} bytes");

        // One seed in 2^127 leads to no root, and nobody can find it.
        using var root = ExtendedPrivateKey.FromSeed(seed).Value;
        var wide = root.ToPublic();
        return BirthRecord.FingerprintOf(wide.PublicKey.Compressed, wide.ChainCode);
    }
}

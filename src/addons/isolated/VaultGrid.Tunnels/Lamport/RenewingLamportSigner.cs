namespace VaultGrid.Tunnels;

/// <summary>
/// Signs under one pinned root for generations of Lamport keys (Tunnels/SPEC.md, "Lamport signatures"). The last quarter of the pinned top
/// tree signs no digests: each of its keys signs the root of a later generation, which follows from the seed and so is always the same.
/// </summary>
/// <remarks>Store it, authenticated, before a signature leaves: a key that signs two digests lets others forge.</remarks>
public sealed class RenewingLamportSigner : IWired<RenewingLamportSigner>
{
    private readonly LamportSigner _first;
    private LamportSigner? _renewed;

    private RenewingLamportSigner(LamportSigner first, uint generation, LamportSigner? renewed) =>
        (_first, Generation, _renewed) = (first, generation, renewed);

    /// <summary>The pinned key.</summary>
    public LamportPublicKey PublicKey => _first.PublicKey;

    /// <summary>0 until the first renewal.</summary>
    public uint Generation { get; private set; }

    /// <summary>The number of the next signature.</summary>
    public uint Next => (Generation * PublicKey.Capacity) + (_renewed ?? _first).Next;

    /// <summary>The signatures of all generations.</summary>
    public uint Total => PublicKey.FirstGeneration + (PublicKey.Renewals * PublicKey.Capacity);

    /// <summary>The signatures that are left, in this generation and the later ones.</summary>
    public uint Left => IsRenewable ? Total - PlaceOf(Next) : _first.Left;

    /// <summary>The keys that have signed or were passed over.</summary>
    public uint Spent => Total - Left;

    // False only for a signer of 0.2.0 that has spent the keys for renewals on digests.
    private bool IsRenewable => Generation > 0 || _first.Next <= PublicKey.FirstGeneration;

    /// <summary>Goes on from a signer of the pinned trees, new or used.</summary>
    public static RenewingLamportSigner From(LamportSigner first, SecretBytes seed)
    {
        var signer = new RenewingLamportSigner(first, 0, null);
        if (first.Next < first.PublicKey.FirstGeneration)
            return signer;
        var unused = ((first.Next - first.PublicKey.FirstGeneration + first.PublicKey.UnderTopKey - 1) / first.PublicKey.UnderTopKey) + 1;
        if (unused <= first.PublicKey.Renewals)
            signer.Renew(seed, unused);
        return signer;
    }

    public static RenewingLamportSigner Read(ref WireReader reader) =>
        new(LamportSigner.Read(ref reader), reader.U32(), reader.Optional<LamportSigner>());

    public void Write(WireWriter writer) => writer.Put(_first).U32(Generation).Optional(_renewed);

    /// <summary>Spends the key <see cref="Next"/>.</summary>
    public byte[] Sign(SecretBytes seed, Hash256 digest)
    {
        var isLast = Left == 1 || !IsRenewable;
        byte[] signature;
        if (_renewed is null)
        {
            signature = _first.Sign(seed, digest);
        }
        else
        {
            using var own = SeedOf(seed, Generation);
            signature = [.. _renewed.Sign(own, digest), .. _first.Certify(seed, PublicKey.TopKeyOf(Generation), _renewed.PublicKey.Root)];
        }

        if (!isLast && (_renewed is null ? _first.Next == PublicKey.FirstGeneration : _renewed.Left == 0))
            Renew(seed, Generation + 1);
        return signature;
    }

    /// <summary>How many keys lie before a number, from <see cref="Next"/> on.</summary>
    public uint CountTo(uint number) => number <= Next ? 0 : PlaceOf(number) - PlaceOf(Next);

    /// <summary>Passes over keys that may have signed since this state was stored: fewer than <see cref="Left"/>.</summary>
    public void Skip(SecretBytes seed, uint count)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(count, Left);
        var place = PlaceOf(Next) + count;
        if (!IsRenewable || place < PublicKey.FirstGeneration)
        {
            _first.Skip(seed, count);
            return;
        }

        var (passed, within) = uint.DivRem(place - PublicKey.FirstGeneration, PublicKey.Capacity);
        if (passed + 1 != Generation)
            Renew(seed, passed + 1);
        using var own = SeedOf(seed, Generation);
        _renewed!.Skip(own, within - _renewed.Next);
    }

    private static SecretBytes SeedOf(SecretBytes seed, uint generation) =>
        HkdfSha256.Derive(
            seed,
            [],
            new WireWriter().Fixed("VaultGrid/v1/remote-lamport-renewal\0"u8).U32(generation).ToArray(),
            SecretIdentity.SeedLength
        );

    // Numbers leave out the last quarter of the first generation.
    private uint PlaceOf(uint number) => number < PublicKey.Capacity ? number : number - PublicKey.Capacity + PublicKey.FirstGeneration;

    private void Renew(SecretBytes seed, uint generation)
    {
        using var own = SeedOf(seed, generation);
        (Generation, _renewed) = (generation, LamportSigner.Create(own, PublicKey.Height));
    }
}

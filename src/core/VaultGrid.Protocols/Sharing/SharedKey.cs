using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols;

/// <summary>
/// The public side of one version of a shared key: the key, everybody's public share, and the transcript that it came from.
/// </summary>
public sealed class SharedKey : IEquatable<SharedKey>
{
    private const byte EncodingVersion = 1;

    // Each when it is asked for first: whoever makes a key needs its own alone.
    private readonly GroupElement?[] _shares;

    internal SharedKey(ThresholdParameters parameters, uint version, FeldmanCommitment commitment, Hash256 chainCode, Hash256 transcript)
    {
        (Parameters, Version, Commitment, ChainCode, Transcript) = (parameters, version, commitment, chainCode, transcript);
        _shares = new GroupElement?[parameters.Parties];
    }

    /// <summary>The group.</summary>
    public PrimeGroup Group => Commitment.Group;

    /// <summary>n and f.</summary>
    public ThresholdParameters Parameters { get; }

    /// <summary>1 at birth; one more with every refresh and resharing. Shares of different versions don't fit together.</summary>
    public uint Version { get; }

    /// <summary>The sharing polynomial in the exponent.</summary>
    public FeldmanCommitment Commitment { get; }

    /// <summary>32 public bytes for the derivation of children: fixed at birth.</summary>
    public Hash256 ChainCode { get; }

    /// <summary>Hash of the transcript that made this version.</summary>
    public Hash256 Transcript { get; }

    /// <summary>The public key.</summary>
    public GroupElement PublicKey => Commitment.Constant;

    /// <summary>
    /// The key as root of a BIP-32 tree, as wallets take it; null in other groups than secp256k1. Its y is the key's own, whatever signs.
    /// </summary>
    public ExtendedPublicKey? ExtendedPublicKey =>
        Group == PrimeGroup.Secp256k1 ? new(Crypto.PublicKey.Parse(PublicKey.Bytes).Value, ChainCode.ToArray(), default) : null;

    /// <summary>The public key as verifiers have it, FROST's suites aside: its encoding, but uncompressed on P-256.</summary>
    public byte[] EncodePublicKey() => (Group == PrimeGroup.P256 ? P256PublicKey.Of(PublicKey).Bytes : PublicKey.Bytes).ToArray();

    /// <summary>What names the key in its birth record, the same in all its versions: public key and chain code.</summary>
    public Hash256 Fingerprint => Tagged.Hash("shared-key", [.. PublicKey.Bytes, .. ChainCode.AsSpan()]);

    /// <summary>s_i·G.</summary>
    public GroupElement PublicShare(PartyIndex party) =>
        Parameters.Has(party)
            ? _shares[party.Value - 1] ??= Commitment.Evaluate(party)
            : throw new ArgumentOutOfRangeException(nameof(party), party, "Not a holder.");

    /// <summary>
    /// True for the public side of one version of one key: whoever is told of a version compares all of it with what its holders have
    /// signed.
    /// </summary>
    /// <param name="fingerprint">The key's, by its birth record.</param>
    /// <param name="version">The version's number.</param>
    /// <param name="holders">How many hold it.</param>
    /// <param name="faulty">How many of them may be.</param>
    public bool IsVersion(Hash256 fingerprint, uint version, int holders, int faulty) =>
        Fingerprint == fingerprint && Version == version && Parameters.Parties == holders && Parameters.Faulty == faulty;

    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    public static Outcome<SharedKey> Parse(PrimeGroup group, ReadOnlySpan<byte> bytes)
    {
        ArgumentNullException.ThrowIfNull(group);
        var reader = new WireReader(bytes);
        if (reader.U8() != EncodingVersion || !PublicBytes.Equal(reader.Bytes(64), System.Text.Encoding.ASCII.GetBytes(group.Name)))
            reader.Fail("unknown version, or another group");
        var (n, f, version) = (reader.U8(), reader.U8(), reader.U32());
        var (chainCode, transcript) = (reader.Hash(), reader.Hash());
        var elements = reader.ShortList((ref WireReader r) => r.Element(group));
        return reader.AtEnd && version != 0 && ThresholdParameters.Of(n, f).Is(out var parameters, out _) && elements.Count == f + 1
            ? new SharedKey(parameters, version, new FeldmanCommitment(group, elements), chainCode, transcript)
            : new Refusal(RefusalCode.InputMalformed, $"this is not the public side of a key shared in {group.Name}");
    }

    /// <summary>Encoding version, group, n, f, version, chain code, transcript, commitment.</summary>
    public byte[] ToBytes() =>
        new WireWriter()
            .U8(EncodingVersion)
            .Text(Group.Name)
            .U8(Parameters.Parties)
            .U8(Parameters.Faulty)
            .U32(Version)
            .Hash(ChainCode)
            .Hash(Transcript)
            .ShortList(Commitment.Elements, (w, element) => w.Element(element))
            .ToArray();

    /// <inheritdoc/>
    public bool Equals(SharedKey? other) => other is not null && Group == other.Group && PublicBytes.Equal(ToBytes(), other.ToBytes());

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as SharedKey);

    /// <inheritdoc/>
    public override int GetHashCode() => Commitment.GetHashCode();
}

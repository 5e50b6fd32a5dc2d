using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols;

/// <summary>What all parties of one ceremony agree on before it starts. Everything they sign is bound to it (SPEC.md).</summary>
public sealed class DealingCeremony
{
    internal const string CommitKind = "dealing-commit";
    internal const string ListKind = "dealing-list";
    internal const string DealingMessageKind = "dealing-message";
    internal const string AckKind = "dealing-ack";
    internal const string AckAllKind = "dealing-acknowledgement";
    internal const string ComplaintKind = "dealing-complaint";
    internal const string OpeningKind = "dealing-opening";
    internal const string TranscriptKind = "dealing-transcript";
    internal const string SealedKind = "dealing-sealed";

    private readonly RestoreTerms? _restore;

    private DealingCeremony(
        DealingKind kind,
        PrimeGroup group,
        Hash256 session,
        Roster dealers,
        Roster receivers,
        SharedKey? previous,
        ExtendedPublicKey? imported = null,
        RestoreTerms? restore = null
    )
    {
        (Kind, Group, Session, Dealers, Receivers, Previous) = (kind, group, session, dealers, receivers, previous);
        (Imported, _restore) = (imported, restore);
        Binding = Tagged.Hash(
            "dealing-ceremony",
            new WireWriter()
                .U8((int)kind)
                .Text(group.Name)
                .Hash(session)
                .U8(dealers.Parameters.Parties)
                .U8(dealers.Parameters.Faulty)
                .U8(receivers.Parameters.Parties)
                .U8(receivers.Parameters.Faulty)
                .Bytes(previous?.ToBytes() ?? imported?.ToBytes())
                .Fixed(restore?.ToBytes())
                .Written
        );
    }

    /// <summary>What for.</summary>
    public DealingKind Kind { get; }

    /// <summary>The key's group.</summary>
    public PrimeGroup Group { get; }

    /// <summary>Hash of the session's header: protocol and version, session id, key id, request, everybody's identity and place.</summary>
    public Hash256 Session { get; }

    /// <summary>Who deals.</summary>
    public Roster Dealers { get; }

    /// <summary>Who receives.</summary>
    public Roster Receivers { get; }

    /// <summary>The version that is replaced; null for a new key.</summary>
    public SharedKey? Previous { get; }

    /// <summary>The public key and chain code that an import must keep; null for other kinds.</summary>
    public ExtendedPublicKey? Imported { get; }

    /// <summary>Hash of all the above.</summary>
    public Hash256 Binding { get; }

    /// <summary>
    /// How many dealings make a version: f + 1, an honest dealer's among them, so that nobody knows the new polynomial; below n ≥ 3f + 1,
    /// where anyone may stop a ceremony, all.
    /// </summary>
    public int MinimumDealers => Dealers.Parameters.SurvivesFaults ? Dealers.Parameters.Signers : Dealers.Parameters.Parties;

    /// <summary>
    /// How many must have committed to a dealing before a list is voted for, and how many old holders must have dealt before a resharing is
    /// concluded, even if fewer dealings count in the end: two quorums share an honest dealer, it deals in one resharing of a version, so
    /// no two to different receivers come out.
    /// </summary>
    public int DealerQuorum => Dealers.Parameters.CertificateQuorum;

    /// <summary>The number of the version that comes out.</summary>
    public uint NextVersion => _restore?.Version ?? (Previous?.Version ?? 0) + 1;

    internal int Degree => Receivers.Parameters.Faulty;

    /// <summary>True where each dealer's constant term is a share of <see cref="Previous"/>.</summary>
    internal bool DealsShares => Kind is DealingKind.Reshare or DealingKind.Restore;

    /// <summary>A new key.</summary>
    public static DealingCeremony Generate(PrimeGroup group, Hash256 session, Roster parties)
    {
        ArgumentNullException.ThrowIfNull(group);
        ArgumentNullException.ThrowIfNull(parties);
        return new(DealingKind.Generate, group, session, parties, parties, null);
    }

    /// <summary>A new version for the same parties.</summary>
    public static DealingCeremony Refresh(SharedKey current, Hash256 session, Roster parties)
    {
        ArgumentNullException.ThrowIfNull(current);
        Require(current, parties);
        return new(DealingKind.Refresh, current.Group, session, parties, parties, current);
    }

    /// <summary>A new version for other parties. Indices of old and new parties are independent of each other.</summary>
    public static DealingCeremony Reshare(SharedKey current, Hash256 session, Roster holders, Roster receivers)
    {
        ArgumentNullException.ThrowIfNull(current);
        ArgumentNullException.ThrowIfNull(receivers);
        Require(current, holders);
        return new(DealingKind.Reshare, current.Group, session, holders, receivers, current);
    }

    /// <summary>The first version of a key on secp256k1 that one dealer has whole.</summary>
    /// <param name="key">Its public key and chain code.</param>
    /// <param name="session">The hash of the session's header.</param>
    /// <param name="dealer">Verifies the dealer, as party 1.</param>
    /// <param name="receivers">The holders.</param>
    public static DealingCeremony Import(ExtendedPublicKey key, Hash256 session, IStatementVerifier dealer, Roster receivers)
    {
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(receivers);
        return new(DealingKind.Import, PrimeGroup.Secp256k1, session, new(ThresholdParameters.AllOf(1), dealer), receivers, null, key);
    }

    /// <summary>A new version out of a backup, whatever became of its holders and of the versions since.</summary>
    /// <param name="backup">The version that was backed up.</param>
    /// <param name="session">The hash of the session's header.</param>
    /// <param name="shares">The f + 1 shares that are opened: dealer 1 has the first.</param>
    /// <param name="dealers">Verifies the dealers.</param>
    /// <param name="receivers">The new holders.</param>
    /// <param name="version">The number of the version that comes out.</param>
    public static DealingCeremony Restore(
        SharedKey backup,
        Hash256 session,
        IReadOnlyList<PartyIndex> shares,
        IStatementVerifier dealers,
        Roster receivers,
        uint version
    )
    {
        ArgumentNullException.ThrowIfNull(backup);
        ArgumentNullException.ThrowIfNull(shares);
        ArgumentNullException.ThrowIfNull(receivers);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(version, backup.Version);
        if (shares.Count != backup.Parameters.Signers || backup.Parameters.Indices.Intersect(shares).Count() != shares.Count)
            throw new ArgumentException("A restore deals f + 1 different shares.", nameof(shares));

        var roster = new Roster(ThresholdParameters.AllOf(shares.Count), dealers);
        return new(DealingKind.Restore, backup.Group, session, roster, receivers, backup, restore: new([.. shares], version));
    }

    /// <summary>The share of <see cref="Previous"/> that a dealer deals.</summary>
    internal PartyIndex ShareOf(PartyIndex dealer) => _restore?.Shares[dealer.Value - 1] ?? dealer;

    private static void Require(SharedKey current, Roster holders)
    {
        ArgumentNullException.ThrowIfNull(holders);
        if (holders.Parameters != current.Parameters)
            throw new ArgumentException("The holders are not those of the key.", nameof(holders));
    }

    private sealed record RestoreTerms(PartyIndex[] Shares, uint Version)
    {
        public byte[] ToBytes() => new WireWriter().ShortList(Shares, (writer, share) => writer.Party(share)).U32(Version).ToArray();
    }
}

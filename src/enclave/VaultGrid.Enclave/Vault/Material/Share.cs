using System.Collections.Immutable;
using System.Diagnostics;
using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>
/// What this enclave has of a shared key: the version in force, who holds its shares, its own share. Immutable; the share is shared by all
/// snapshots that have it.
/// </summary>
[DebuggerDisplay("Share(redacted)")]
internal sealed class Share : KeyMaterial
{
    // The earliest time that the store can say.
    private static readonly DateTimeOffset Always = DateTimeOffset.UnixEpoch;

    private readonly KeyKind _kind;

    private Share(
        CertifiedVersion certified,
        SharedKey key,
        KeyKind kind,
        ImmutableArray<KeyHolder> holders,
        byte share,
        ShareState state,
        DateTimeOffset since,
        ImmutableArray<ApprovedRecord> records,
        Leased<OpenSharedShare>? secret
    ) =>
        (Certified, Key, _kind, Holders, Index, State, Since, Records, Secret, VersionHash) = (
            certified,
            key,
            kind,
            holders,
            share,
            state,
            since,
            records,
            secret,
            certified.Version.Hash()
        );

    /// <summary>The version in force, with its votes.</summary>
    public CertifiedVersion Certified { get; }

    /// <summary>Its public side.</summary>
    public SharedKey Key { get; }

    /// <summary>The hash that names it.</summary>
    public Hash256 VersionHash { get; }

    /// <inheritdoc/>
    public override uint Version => Certified.Version.Number;

    /// <summary>Who holds the shares, with the devices that took the place of lost ones.</summary>
    public ImmutableArray<KeyHolder> Holders { get; }

    /// <summary>True while the version still names a device in whose place administrators have approved another.</summary>
    public bool HasReplacedHolder => !Holders.SequenceEqual(Certified.Version.Holders);

    /// <summary>The index of this enclave's share, from 1; 0 where it is no holder.</summary>
    public byte Index { get; }

    /// <summary>What became of it.</summary>
    public ShareState State { get; }

    /// <summary>Since when this version is in force here.</summary>
    public DateTimeOffset Since { get; }

    /// <summary>
    /// Since when these nodes hold its shares, and this device is one of theirs: they count its totals together.
    /// </summary>
    public DateTimeOffset SteadySince { get; private init; }

    /// <summary>True where the key's entry in the store doesn't tell <see cref="SteadySince"/>, so that it is kept beside it.</summary>
    public bool HasOwnSteadySince => IsHeld && SteadySince != SteadySinceOf(Certified, Holders, Index, Since);

    /// <summary>
    /// What administrators had done to the key's shares here: devices replaced, shares restored, the deletion, and of a key across sites
    /// the newest resharing.
    /// </summary>
    public ImmutableArray<ApprovedRecord> Records { get; }

    /// <summary>The share, ready for use; null where there is none.</summary>
    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    public Leased<OpenSharedShare>? Secret { get; }

    /// <inheritdoc/>
    public override bool IsHeld => State is not (ShareState.Deleted or ShareState.Released);

    /// <inheritdoc/>
    public override ClusterSet? Clusters =>
        ClusterSet.TryCreate(Holders.Select(holder => holder.Node.Cluster).Distinct().OrderBy(cluster => cluster.Number), out var several)
            ? several
            : null;

    /// <inheritdoc/>
    public override int SecretLength => Secret is null ? 0 : PrimeGroup.ScalarLength;

    /// <summary>A version that has come into force, as it stands for a node.</summary>
    /// <param name="certified">The version, verified.</param>
    /// <param name="key">Its public side.</param>
    /// <param name="kind">The key's kind.</param>
    /// <param name="self">This node and its D key.</param>
    /// <param name="share">The node's share, which belongs to the part from now on, or null.</param>
    /// <param name="since">Now.</param>
    /// <param name="before">
    /// The version before, where this enclave knows it: a device that took the place of one that this version still names keeps it.
    /// </param>
    public static Share Of(
        CertifiedVersion certified,
        SharedKey key,
        KeyKind kind,
        KeyHolder self,
        KeyShare? share,
        DateTimeOffset since,
        Share? before = null
    )
    {
        var (holders, records) = WithFreshDevices([.. certified.Version.Holders], before?.Records ?? []);
        var place = holders.IndexOf(self) + 1;
        var state =
            share is not null ? ShareState.Held
            : place > 0 ? ShareState.Missing
            : ShareState.Released;
        return new Share(certified, key, kind, holders, (byte)place, state, since, records, Open(share, kind))
        {
            SteadySince =
                IsFounder(certified, place, self) ? Always
                : before is not null && AreSameHolders(before.Certified.Version, certified.Version) ? before.SteadySince
                : since,
        };
    }

    /// <summary>The part as it was stored.</summary>
    public static Share Stored(
        CertifiedVersion certified,
        SharedKey key,
        KeyKind kind,
        ImmutableArray<KeyHolder> holders,
        byte share,
        ShareState state,
        DateTimeOffset since,
        ImmutableArray<ApprovedRecord> records,
        KeyShare? secret
    ) =>
        new(certified, key, kind, holders, share, state, since, records, Open(secret, kind))
        {
            SteadySince = SteadySinceOf(certified, holders, share, since),
        };

    /// <summary>The part with the time that <see cref="SteadySection"/> has for it.</summary>
    public Share WithSteadySince(DateTimeOffset time) =>
        new(Certified, Key, _kind, Holders, Index, State, Since, Records, Secret) { SteadySince = time };

    /// <summary>The part of a restored key: what the lost holders signed is not known, and its approvers were told so.</summary>
    public Share WithTotalsAnew() => WithSteadySince(Always);

    /// <summary>The part with this resharing as its newest; the same for null.</summary>
    public Share WithResharing(ApprovedRecord? record) =>
        record is null
            ? this
            : new(Certified, Key, _kind, Holders, Index, State, Since, [record, .. Records.RemoveAll(KeySites.IsResharing)], Secret)
            {
                SteadySince = SteadySince,
            };

    /// <summary>The holder of a place took another device.</summary>
    public Share WithDevice(KeyHolder holder, NodeId self, ApprovedRecord record)
    {
        var place = 0;
        while (place < Holders.Length && Holders[place].Node != holder.Node)
            place++;
        var isSelf = holder.Node == self;
        return new(
            Certified,
            Key,
            _kind,
            Holders.SetItem(place, holder),
            isSelf ? (byte)(place + 1) : Index,
            isSelf && State == ShareState.Released ? ShareState.Missing : State,
            Since,
            Records.Add(record),
            Secret
        )
        {
            SteadySince = isSelf ? record.Time : SteadySince,
        };
    }

    /// <summary>The share was repaired, or restored.</summary>
    public Share WithShare(KeyShare share, ApprovedRecord? record) =>
        new(
            Certified,
            Key,
            _kind,
            Holders,
            Index,
            ShareState.Held,
            Since,
            record is null ? Records : Records.Add(record),
            Open(share, _kind)
        )
        {
            SteadySince = SteadySince,
        };

    /// <summary>
    /// The key was deleted: no share, and nothing comes after. What approved that stays, so that others may hear of it; votes and earlier
    /// records prove nothing any more.
    /// </summary>
    public Share Deleted(ApprovedRecord record) =>
        new(Certified with { Votes = [] }, Key, _kind, Holders, Index, ShareState.Deleted, Since, [record], null);

    /// <inheritdoc/>
    public override Outcome<ExtendedPublicKey> PublicKeyAt(DerivationPath path) =>
        Key.ExtendedPublicKey is { } root
            ? ChildKeys.At(root, path)
            : new Refusal(RefusalCode.InputUnsupported, $"a key of kind {_kind.Name()} has no extended public keys");

    /// <inheritdoc/>
    public override Outcome<byte[]> SignerAt(DerivationPath path) =>
        Key.ExtendedPublicKey is null && _kind.Suite() is { } suite
            ? Protocols.Frost.SigningKey.Of(suite, Key).Derive(path.Steps).Then<byte[]>(child => child.Encoded)
            : base.SignerAt(path);

    /// <summary>A node that is no holder has nothing that could be broken; a holder without its share is reported.</summary>
    public override Outcome<Done> Check(KeyEvidence evidence, ClusterId cluster)
    {
        if (State == ShareState.Missing)
            return new Refusal(RefusalCode.KeyBroken, "its share is missing: have it repaired");
        if (Secret is null || !Secret.TryTake(out var lease))
            return default(Done);
        using (lease)
        {
            var held = lease.Value.Share;
            if (!KeyShare.Of(held.Index, held.Key, held.ToSecret()).Is(out var again, out var refusal))
                return refusal;
            again.Dispose();
            return default(Done);
        }
    }

    /// <inheritdoc/>
    public override void Export(SecretBuffer to)
    {
        if (Secret is null || !Secret.TryTake(out var lease))
            throw new InvalidOperationException("A share is gone while it is held.");
        using (lease)
        {
            using var scalar = lease.Value.Share.ToSecret();
            to.Write(scalar);
        }
    }

    /// <inheritdoc/>
    public override bool HasSameSecret(KeyMaterial other) => other is Share share && ReferenceEquals(Secret, share.Secret);

    /// <inheritdoc/>
    public override void Destroy() => Secret?.Close();

    // As far as one version tells: the one before it may have had other holders.
    private static DateTimeOffset SteadySinceOf(
        CertifiedVersion certified,
        ImmutableArray<KeyHolder> holders,
        byte share,
        DateTimeOffset since
    ) => share > 0 && IsFounder(certified, share, holders[share - 1]) ? Always : since;

    // Before a key's first version nobody signed with it.
    private static bool IsFounder(CertifiedVersion certified, int place, KeyHolder self) =>
        certified.Version.Number == 1
        && place > 0
        && place <= certified.Version.Holders.Count
        && certified.Version.Holders[place - 1] == self;

    private static bool AreSameHolders(KeyVersion before, KeyVersion after) =>
        before.Faulty == after.Faulty
        && before.Holders.Select(holder => holder.Node).SequenceEqual(after.Holders.Select(holder => holder.Node));

    private static (ImmutableArray<KeyHolder> Holders, ImmutableArray<ApprovedRecord> Records) WithFreshDevices(
        ImmutableArray<KeyHolder> holders,
        ImmutableArray<ApprovedRecord> records
    )
    {
        var needed = ImmutableArray.CreateBuilder<ApprovedRecord>();
        foreach (var record in records)
        {
            var asked = KeySites.RequestOf(record);
            if (asked.IsResharing())
                needed.Add(record);
            if (asked is not RepairShareRequest request)
                continue;
            var place = holders.IndexOf(new KeyHolder(request.Node, request.Replaces));
            if (place < 0)
                continue;
            holders = holders.SetItem(place, new KeyHolder(request.Node, request.Device));
            needed.Add(record);
        }

        return (holders, needed.ToImmutable());
    }

    private static Leased<OpenSharedShare>? Open(KeyShare? share, KeyKind kind) =>
        share is null ? null : new Leased<OpenSharedShare>(new OpenSharedShare(share, kind.Suite()));
}

using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>What a shared key's grain remembers: public values that enclaves signed. How it moves is pure.</summary>
[GenerateSerializer, Alias("vg.shared.state.v1")]
internal sealed record SharedKeyState
{
    private const int VersionsKept = 64;

    /// <summary>The version in force with its votes.</summary>
    [Id(0)]
    public ReadOnlyMemory<byte> Certified { get; init; }

    /// <summary>The key's evidence, and behind it the voucher, if any: older silos would refuse a member of its own.</summary>
    [Id(1)]
    public ReadOnlyMemory<byte> Evidence { get; init; }

    /// <summary>The versions that came, the newest last.</summary>
    [Id(2)]
    public ImmutableArray<KeyVersionReport> History { get; init; } = [];

    /// <summary>Each version with what a holder that missed it needs, the newest last.</summary>
    [Id(3)]
    public ImmutableArray<LearnSharedKey> Versions { get; init; } = [];

    /// <summary>Approved requests that not all holders have carried out, the oldest first.</summary>
    [Id(4)]
    public ImmutableArray<PerformOnShares> Pending { get; init; } = [];

    /// <summary>True once it was deleted.</summary>
    [Id(5)]
    public bool IsDeleted { get; init; }

    /// <summary>Approved requests that gave holders of the version in force fresh devices, the oldest first.</summary>
    [Id(6)]
    public ImmutableArray<PerformOnShares> Replacements { get; init; } = [];

    /// <summary>Who held shares of earlier versions and holds none of the one in force: each is asked until it knows so.</summary>
    [Id(7)]
    public ImmutableArray<FormerHolder> Former { get; init; } = [];

    /// <summary>What holders signed when they carried out what is pending, or what new holders have to hear of.</summary>
    [Id(8)]
    public ImmutableArray<HolderRecord> Records { get; init; } = [];

    /// <summary>What deleted the key: whoever turns out to hold a share later is asked, too. Null while it is in use.</summary>
    [Id(9)]
    public PerformOnShares? Deletion { get; init; }

    /// <summary>The refresh or resharing of the version in force whose turn it is; null before one began.</summary>
    [Id(10)]
    public CeremonyOrder? InTurn { get; init; }

    /// <summary>How many calls it has signed; requests are counted by their history.</summary>
    [Id(11)]
    public long SignedCalls { get; init; }

    /// <summary>True once nothing is left to be done for a deleted key.</summary>
    public bool IsOver => IsDeleted && Pending.IsEmpty && Former.All(holder => holder.IsTold);

    /// <summary>True where a holder has not signed for the deletion, and its site may not have approved it.</summary>
    public bool MayHaveSharesLeft(KeyVersion version) =>
        Deletion is { } deletion && RequestOf(deletion)!.Policies is not null && SignersOf(deletion) < version.Holders.Count;

    /// <summary>True for a version that is newer than all that came.</summary>
    public bool IsFollowedBy(KeyVersion version) => History is not [.., var newest] || newest.Number < version.Number;

    /// <summary>After a ceremony told of its version; the same where that adds nothing.</summary>
    public SharedKeyState With(LearnSharedKey learnt, KeyVersion version, DateTimeOffset now)
    {
        if (!IsFollowedBy(version))
            return History.Any(entry => entry.Hash == version.Hash()) ? Completed(learnt, version) : WithPassed(version);
        var versions = Versions.Add(learnt);
        var next = this with
        {
            Certified = learnt.Certified,

            // A new version leaves the birth and the policies as they are: what a member says of them later displaces nothing.
            // Only a restore may bring a later policy. One that ends late may have been overtaken.
            Evidence = Evidence.IsEmpty || RestoresLaterPolicy(learnt) ? learnt.Evidence : Evidence,
            History = History.Add(
                new KeyVersionReport(version.Number, version.Hash(), learnt.Made, version.Holders.Count, version.Faulty, now)
            ),
            Versions = versions.Length > VersionsKept ? versions.RemoveAt(0) : versions,
            InTurn = null,
        };
        if (learnt.Made == CeremonyKinds.Restore)
        {
            next = next with { Pending = Pending.RemoveAll(command => RequestOf(command) is RepairShareRequest), Replacements = [] };
            next = next.WithFormer(ProspectiveHolders(), version);
        }

        return next.WithFormer(NodesOf(Certified), version).Settled(version);
    }

    /// <summary>
    /// After holders have carried out an approved request: it is pending until all have, and holds for the key once more have than can lie.
    /// </summary>
    /// <param name="command">What was approved.</param>
    /// <param name="records">What they signed.</param>
    /// <param name="version">The version in force.</param>
    public SharedKeyState WithCarriedOut(PerformOnShares command, IEnumerable<HolderRecord> records, KeyVersion version)
    {
        // A holder that was let off for want of its site's approval is asked again when more approvals come.
        var hasMore = Pending.Concat(Replacements).Append(Deletion).OfType<PerformOnShares>().Any(HasFewerApprovals);
        var earlier = hasMore ? Records.RemoveAll(record => record.Signature.IsEmpty && record.Request == command.Hash()) : Records;

        // What a holder signed counts for more than that nothing was to be done there.
        var all = earlier.Concat(records).OrderBy(record => record.Signature.IsEmpty).DistinctBy(record => (record.Request, record.Node));
        var next = this with
        {
            Records = [.. all],
            Pending = Pending.Any(command.IsSameAs) ? [.. Pending.Select(WithMostApprovals)] : Pending.Add(command),
            Replacements = [.. Replacements.Select(WithMostApprovals)],
            Deletion = Deletion is null ? null : WithMostApprovals(Deletion),
        };
        return next.Settled(version);

        // Another site's administrators may approve later.
        PerformOnShares WithMostApprovals(PerformOnShares known) => HasFewerApprovals(known) ? command : known;

        bool HasFewerApprovals(PerformOnShares known) => known.IsSameAs(command) && known.Approvals.Length < command.Approvals.Length;
    }

    /// <summary>After holders told the evidence of a policy; the same where that is no news.</summary>
    /// <param name="evidence">The evidence.</param>
    /// <param name="number">The number of its newest policy.</param>
    public SharedKeyState WithEvidence(KeyEvidence evidence, ulong number)
    {
        var known = KnownKey.Of(this, "").Value;
        var written = EnclaveDocuments.Of(evidence, known.Voucher);
        return number < known.Policy.Number || PublicBytes.Equal(written, Evidence.Span) ? this : this with { Evidence = written };
    }

    /// <summary>What holders signed when they took a node's newest device; empty where the version names that device.</summary>
    public ReadOnlyMemory<byte> ReplacementOf(NodeId node, KeyVersion version)
    {
        var hash = Replacements.LastOrDefault(command => ReplacedBy(command) == node)?.Hash();
        return HolderRecord.Document(Records.Where(record => record.Request == hash), version.Faulty);
    }

    /// <summary>The node that a command gives a fresh device; null for other commands.</summary>
    public static NodeId? ReplacedBy(PerformOnShares command) => (RequestOf(command) as RepairShareRequest)?.Node;

    /// <summary>After a request ran out that nobody honest may have carried out.</summary>
    public SharedKeyState WithoutPending(PerformOnShares command) => this with { Pending = Pending.RemoveAll(command.IsSameAs) };

    /// <summary>True where more holders than can lie have carried a command out.</summary>
    public bool IsAgreed(PerformOnShares command, KeyVersion version) => SignersOf(command) > version.Faulty;

    /// <summary>With nodes that may have a share: those that the version in force leaves out are to be told so.</summary>
    public SharedKeyState WithFormer(IEnumerable<NodeId> held, KeyVersion version)
    {
        var holders = version.Holders.Select(holder => holder.Node).ToHashSet();
        var left = held.Where(node => !holders.Contains(node)).ToHashSet();
        return this with
        {
            Former =
            [
                .. Former.Where(holder => !holders.Contains(holder.Node) && !left.Contains(holder.Node)),
                .. left.Select(node => new FormerHolder(node, IsTold: false)),
            ],
        };
    }

    /// <summary>After former holders have learnt that they hold nothing any more.</summary>
    public SharedKeyState WithTold(IReadOnlyCollection<NodeId> nodes) =>
        this with
        {
            Former = [.. Former.Select(holder => nodes.Contains(holder.Node) ? holder with { IsTold = true } : holder)],
        };

    /// <summary>
    /// The state with whom earlier programs forgot: the holders of versions that are still known here. The same where nobody is missing.
    /// </summary>
    /// <param name="version">The version in force.</param>
    public SharedKeyState WithForgotten(KeyVersion version)
    {
        var known = version.Holders.Select(holder => holder.Node).Concat(Former.Select(holder => holder.Node)).ToHashSet();
        ImmutableArray<NodeId> forgotten =
        [
            .. Versions.SelectMany(learnt => NodesOf(learnt.Certified)).Distinct().Where(node => !known.Contains(node)),
        ];
        var deletion = Deletion ?? (IsDeleted ? Pending.FirstOrDefault(command => RequestOf(command) is DeleteKeyRequest) : null);
        return forgotten.IsEmpty && deletion == Deletion
            ? this
            : (this with { Deletion = deletion }).WithFormer(forgotten, version).Settled(version);
    }

    /// <summary>Who has not carried a command out yet: holders, and of a deletion whoever held a share before.</summary>
    public IReadOnlyList<NodeId> Lacking(PerformOnShares command, KeyVersion version)
    {
        var hash = command.Hash();
        var done = Records.Where(record => record.Request == hash).Select(record => record.Node).ToHashSet();
        var asked = version.Holders.Select(holder => holder.Node);
        return
        [
            .. (Deletion?.IsSameAs(command) == true ? asked.Concat(Former.Select(holder => holder.Node)) : asked).Where(node =>
                !done.Contains(node)
            ),
        ];
    }

    private static IEnumerable<NodeId> NodesOf(ReadOnlyMemory<byte> certified) =>
        !certified.IsEmpty && EnclaveDocuments.Certified(certified.Span).Is(out var known, out _)
            ? known.Version.Holders.Select(holder => holder.Node)
            : [];

    private static Request? RequestOf(PerformOnShares command) => RequestOf(command.Request);

    private static Request? RequestOf(ReadOnlyMemory<byte> request) =>
        RequestDocument.Parse(request.Span).Is(out var document, out _) ? document.Request : null;

    private bool RestoresLaterPolicy(LearnSharedKey learnt) =>
        learnt.Made == CeremonyKinds.Restore
        && KeyPolicy.Parse(EnclaveDocuments.Evidence(learnt.Evidence.Span).Value.Policy.Span).Value.Number
            > KnownKey.Of(this, "").Value.Policy.Number;

    // Old holders may have dealt their shares to new ones by now, who know nothing of the key yet.
    private ImmutableArray<NodeId> ProspectiveHolders() =>
        InTurn is { } order && RequestOf(order.Request) is ReshareKeyRequest reshare ? reshare.Holders.Nodes : [];

    private int SignersOf(PerformOnShares command)
    {
        var hash = command.Hash();
        return Records.Count(record => record.Request == hash && !record.Signature.IsEmpty);
    }

    // Holders follow only their own site's administrators, so the key lives on while more than f of them keep their shares.
    private bool EndsKey(PerformOnShares deletion, KeyVersion version) =>
        IsAgreed(deletion, version)
        && (RequestOf(deletion)!.Policies is null || version.Holders.Count - SignersOf(deletion) <= version.Faulty);

    // A version that was over before the grid heard of it: its holders may not know.
    private SharedKeyState WithPassed(KeyVersion version)
    {
        if (!EnclaveDocuments.Certified(Certified.Span).Is(out var current, out _))
            return this;
        return WithFormer(version.Holders.Select(holder => holder.Node), current.Version).Settled(current.Version);
    }

    // Fresh devices that the version doesn't name, and the deletion, concern whoever becomes a holder later, too. Of a deleted key nothing
    // else is asked any more.
    private SharedKeyState Settled(KeyVersion version)
    {
        var pending = Pending.ToLookup(command => RequestOf(command)?.GetType());

        // Of two requests that replace the same device, the agreed one counts: the other may be known only to a device that is lost.
        var begun = pending[typeof(RepairShareRequest)].Where(command => !Replacements.Any(command.IsSameAs));
        var devices = FreshDevices.StillNeeded(version, [.. Replacements, .. begun.OrderBy(command => !IsAgreed(command, version))]);
        var next = this with
        {
            Replacements = [.. devices.Where(command => Replacements.Any(command.IsSameAs) || IsAgreed(command, version))],
            Deletion = Deletion ?? pending[typeof(DeleteKeyRequest)].FirstOrDefault(command => EndsKey(command, version)),
        };
        next = next with { IsDeleted = IsDeleted || next.Deletion is not null };

        if (next is { IsDeleted: true, InTurn: not null })
            next = (next with { InTurn = null }).WithFormer(ProspectiveHolders(), version);

        // Whoever lacks several policies learns them from the key's evidence, with the newest.
        var overtaken = pending[typeof(ChangePolicyRequest)].SkipLast(1);
        var others = Pending.Where(command => RequestOf(command) is not RepairShareRequest && !overtaken.Any(command.IsSameAs));
        IEnumerable<PerformOnShares> all =
            !next.IsDeleted ? [.. others, .. devices]
            : next.Deletion is { } deletion ? [deletion]
            : [];
        ImmutableArray<PerformOnShares> open = [.. all.Where(command => next.Lacking(command, version).Count > 0)];
        var needed = open.Concat(next.Replacements)
            .Append(next.Deletion)
            .OfType<PerformOnShares>()
            .Select(command => command.Hash())
            .ToHashSet();
        return next with { Pending = open, Records = [.. Records.Where(record => needed.Contains(record.Request))] };
    }

    // What was learnt from a holder's statement lacks the request that made it; the ceremony brings it.
    private SharedKeyState Completed(LearnSharedKey learnt, KeyVersion version)
    {
        var at = History.IndexOf(History.FirstOrDefault(entry => entry.Hash == version.Hash())!);
        var place = Versions.Length - (History.Length - at);
        var bringsRequest = at >= 0 && place >= 0 && Versions[place].Request.IsEmpty && !learnt.Request.IsEmpty;
        if (learnt.Evidence.IsEmpty || at < 0 || (History[at].Made == learnt.Made && !bringsRequest))
            return this;
        return this with
        {
            History = History.SetItem(at, History[at] with { Made = learnt.Made }),
            Versions = place >= 0 ? Versions.SetItem(place, learnt) : Versions,
        };
    }
}

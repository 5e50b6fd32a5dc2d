using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Authorities;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Clusters.Synchronisation;

/// <summary>
/// One run: lists and Roots, then records, then keys, since each needs the one before. Carries sealed packages and public values only.
/// </summary>
internal sealed class ClusterSynchroniser(
    IGrainFactory grains,
    AuthoritiesView authorities,
    IRequestHistory history,
    MemberList memberList,
    ClusterId cluster
)
{
    private readonly SortedDictionary<uint, NodeProgress> _progress = [];
    private ImmutableArray<NodeReport> _reports = [];
    private ImmutableArray<NodeReport> _others = [];
    private Dictionary<string, ulong> _lists = [];
    private Refusal? _unread;

    /// <summary>The nodes as the run left them.</summary>
    public NodeReports Reports => new(_reports);

    public async Task<SynchronisationReport> RunAsync(CancellationToken cancellationToken)
    {
        var all = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        var nodes = all.Of(cluster);
        foreach (var node in nodes)
            _progress[node.Index] = new NodeProgress(node);
        _reports = await AskAsync(nodes, cancellationToken);
        foreach (var report in _reports.Where(report => report.Phase == NodeReport.Detached))
            Of(report.Node).Refusal = new Refusal(RefusalCode.EnclaveDetached, $"node {report.Node} does not answer");

        _others = await OthersAsync(all.Nodes, cancellationToken);
        var found = _reports;
        await BringListsAsync(cancellationToken);
        while (await BringNextRootAsync(cancellationToken))
            await BringListsAsync(cancellationToken);
        if (SyncPlan.LacksRecords(_reports) || _others.Any(other => SyncPlan.NewerPolicies(other, _reports).Count > 0))
            await BringRecordsAsync(cancellationToken);
        await CopyKeysAsync(cancellationToken);
        await BringRejectionsAsync(cancellationToken);
        await FindLacksAsync(found, cancellationToken);
        return new SynchronisationReport([.. _progress.Values.Select(progress => progress.ToReport())]);
    }

    private NodeProgress Of(NodeId node) => _progress[node.Index];

    private async Task BringListsAsync(CancellationToken cancellationToken)
    {
        if (await authorities.GetAsync(grains, fresh: true, cancellationToken) is not { } known)
            return;
        var inForce = known
            .Authorities.Where(authority => known.ListOf(authority) is not null && known.EndedSince(authority) is null)
            .ToLookup(NameOf, authority => known.ListOf(authority)!.Number);
        _lists = inForce.ToDictionary(same => same.Key, same => same.Max());

        // A successor's lists have its predecessor's name and numbers: only their count shows that one is missing.
        bool LacksSuccessor(NodeReport report) =>
            inForce.Any(same => report.RevocationLists.Count(list => list.Issuer == same.Key) < same.Count());
        var behind = _reports
            .Where(report => SyncPlan.Takes(report) && (SyncPlan.LacksLists(report, _lists) || LacksSuccessor(report)))
            .Select(report => report.Node)
            .ToList();
        if (behind.Count == 0)
            return;

        var call = new AddAuthoritiesCall(known.ToBytes());
        await Task.WhenAll(
            behind.Select(async node =>
            {
                // What a node knows better already is no reason to complain.
                var outcome = await grains.Enclave(node).AskAsync(call, cancellationToken);
                if (outcome.Refusal is { Code: not RefusalCode.RevocationsStale } refusal)
                    Of(node).Refusal = refusal;
            })
        );
        await AskAgainAsync(behind, cancellationToken);
    }

    // One Root at a time, since the records after it are verified under its CAs. True where a node has come further.
    private async Task<bool> BringNextRootAsync(CancellationToken cancellationToken)
    {
        var answering = _reports.Where(SyncPlan.Takes).ToList();
        var behind = answering.FindAll(report => answering.Exists(other => other.RootChanges > report.RootChanges));
        if (behind.Count == 0)
            return false;

        var told = await Task.WhenAll(answering.Select(source => ReadAsync(source, cancellationToken)));
        var taken = new List<NodeId>();
        foreach (var learner in behind)
        {
            var (before, offers) = SyncPlan.NextRootFor(learner, [.. told.SelectMany(records => records)]);

            // Those that were made after the change are refused now, and brought again with the rest.
            foreach (var record in before)
                await OfferAsync(
                    learner.Node,
                    [
                        [record],
                    ],
                    cancellationToken
                );
            if (!await OfferAsync(learner.Node, offers.Select(record => (IReadOnlyList<ApprovedRecord>)[record]), cancellationToken))
                continue;
            Of(learner.Node).Refusal = null;
            taken.Add(learner.Node);
        }

        await AskAgainAsync([.. behind.Select(learner => learner.Node)], cancellationToken);
        return behind.Exists(learner =>
            taken.Contains(learner.Node) && _reports.Any(now => now.Node == learner.Node && now.RootChanges > learner.RootChanges)
        );
    }

    // A cluster that was away when a key of several clusters got a new policy has to learn it from the others.
    private async Task<ImmutableArray<NodeReport>> OthersAsync(IEnumerable<NodeId> attached, CancellationToken cancellationToken)
    {
        var joint = _reports
            .SelectMany(report => report.Keys)
            .Where(key => key.Kind is not { } name || !KeyKinds.TryParse(name, out var kind) || kind.Custody() != KeyCustody.Copied)
            .Select(key => key.Key)
            .ToHashSet();
        if (joint.Count == 0)
            return [];
        var clusters = attached.Select(node => node.Cluster).Distinct().Where(other => other != cluster);
        var told = await Task.WhenAll(
            clusters.Select(other => grains.GetGrain<IClusterGrain>(other.ToString()).GetNodesAsync(cancellationToken))
        );
        return
        [
            .. told.SelectMany(reports => reports.Nodes)
                .Where(node => SyncPlan.Takes(node) && node.Keys.Any(key => joint.Contains(key.Key))),
        ];
    }

    private async Task BringRecordsAsync(CancellationToken cancellationToken)
    {
        var learners = _reports.Where(SyncPlan.Takes).ToList();
        var sources = learners.Concat(_others.Where(other => SyncPlan.NewerPolicies(other, _reports).Count > 0));
        var told = await Task.WhenAll(sources.Select(source => ReadAsync(source, cancellationToken)));
        var taught = await Task.WhenAll(learners.Select(learner => TeachAsync(learner, told, cancellationToken)));
        await AskAgainAsync([.. learners.Where((_, place) => taught[place]).Select(learner => learner.Node)], cancellationToken);
    }

    private async Task<IReadOnlyList<PlacedRecord>> ReadAsync(NodeReport source, CancellationToken cancellationToken)
    {
        var newer = SyncPlan.NewerPolicies(source, _reports);
        var last = newer.Count > 0 ? RecordChain.KeyPolicy : RecordChain.Deletion;
        var isOwn = source.Node.Cluster == cluster;
        if ((await RecordPages.ReadAsync(grains.Enclave(source.Node), last, cancellationToken)).Is(out var records, out var refusal))
            return [.. records.Where(record => record.Chain == RecordChain.KeyPolicy ? newer.Contains(record.Key!.Value) : isOwn)];

        _unread = new Refusal(refusal.Code, $"node {source.Node} did not tell its records: {refusal.Detail}");
        if (isOwn)
            Of(source.Node).Refusal = _unread;
        return [];
    }

    // True where there was anything to bring.
    private async Task<bool> TeachAsync(NodeReport learner, IReadOnlyList<PlacedRecord>[] told, CancellationToken cancellationToken)
    {
        var chains = SyncPlan.RecordsFor(learner, told.SelectMany(records => records)).ToList();
        var policies = SyncPlan.PoliciesFor(learner, told).ToList();
        foreach (var chain in chains)
        {
            foreach (var batch in SyncPlan.InBatches(chain))
            {
                if (!await OfferAsync(learner.Node, [batch], cancellationToken))
                    break;
            }
        }

        foreach (var offers in policies)
            await OfferPoliciesAsync(learner, offers, cancellationToken);
        return chains.Count + policies.Count > 0;
    }

    // Records with a gap count for a shared key only beside a voucher, which the key's grain has.
    private async Task OfferPoliciesAsync(
        NodeReport learner,
        IGrouping<Hash256, IReadOnlyList<ApprovedRecord>> offers,
        CancellationToken cancellationToken
    )
    {
        var before = Of(learner.Node).Refusal;
        if (await OfferAsync(learner.Node, offers, cancellationToken))
            return;
        if (
            learner.Keys.Any(held => held.Key == offers.Key && KeyDiscovery.IsShared(held))
            && await grains.GetGrain<ISharedKeyGrain>(offers.Key.ToString()).BringPolicyAsync(learner.Node, cancellationToken)
        )
            Of(learner.Node).Refusal = before;
    }

    // Until the node takes one: a source that lies or has forked must not hide the others.
    private async Task<bool> OfferAsync(NodeId node, IEnumerable<IReadOnlyList<ApprovedRecord>> offers, CancellationToken cancellationToken)
    {
        foreach (var records in offers)
        {
            if ((await grains.Enclave(node).AskAsync(new LearnCall(records), cancellationToken)).Is(out _, out var refusal))
            {
                Of(node).Records += records.Count;
                return true;
            }

            Of(node).Refusal = refusal;
        }

        return false;
    }

    // After the keys: a node verifies a rejection by the policy that came with its key.
    private async Task BringRejectionsAsync(CancellationToken cancellationToken)
    {
        var rejected = await grains.GetGrain<IRejectionsGrain>(cluster.ToString()).ListAsync(cancellationToken);
        var catchUp = new RejectionCatchUp(grains, history, rejected);
        await Task.WhenAll(
            _reports
                .Where(SyncPlan.Takes)
                .Select(async node =>
                {
                    var refusal = await catchUp.BringAsync(node, cancellationToken);
                    Of(node.Node).Refusal ??= refusal;
                })
        );
    }

    // Measured against what nodes had when the run began: a change that is made meanwhile has a run of its own.
    private async Task FindLacksAsync(ImmutableArray<NodeReport> found, CancellationToken cancellationToken)
    {
        var deleted = new HashSet<Hash256>();
        var target = new SyncTarget(found, _others);
        if (!_reports.Any(report => LacksOf(report, target, deleted).Any()))
            return;

        var members = await memberList.AmongAsync(_reports, cancellationToken);
        target = new SyncTarget([.. found.Where(report => members.Any(member => member.Node == report.Node))], _others);
        if (!members.Any(member => LacksOf(member, target, deleted).Any()))
            return;

        foreach (var member in members.Where(SyncPlan.Takes))
        {
            if ((await RecordPages.DeletedAsync(grains.Enclave(member.Node), cancellationToken)).Is(out var keys, out _))
                deleted.UnionWith(keys);
        }

        foreach (var member in members)
        {
            var progress = Of(member.Node);
            progress.Lacks = [.. LacksOf(member, target, deleted)];
            if (progress.Lacks.IsEmpty)
                continue;
            progress.Refusal ??=
                member.Phase == NodeReport.Member ? _unread : new Refusal(RefusalCode.PhaseRefused, $"it is {member.Phase}");
        }
    }

    private IEnumerable<string> LacksOf(NodeReport report, SyncTarget target, IReadOnlySet<Hash256> deleted)
    {
        var lacksLists = Of(report.Node).Refusal is not null && SyncPlan.LacksLists(report, _lists);
        return target.LackedBy(report, deleted).Concat(lacksLists ? ["the newest revocation lists"] : []);
    }

    private async Task CopyKeysAsync(CancellationToken cancellationToken)
    {
        if ((await MissingAsync(cancellationToken)).Count == 0)
            return;

        // What only some have is new, or was destroyed while they were away: then they are told.
        await BringRecordsAsync(cancellationToken);
        var missing = await MissingAsync(cancellationToken);
        var copying = new KeyCopying(grains);
        await Task.WhenAll(
            missing
                .GroupBy(key => key.Joiner)
                .Select(async keys =>
                {
                    foreach (var key in keys)
                    {
                        if ((await copying.CopyAsync(key, cancellationToken)).Is(out _, out var refusal))
                            Of(key.Joiner).Copied(key.KeyId);
                        else
                            Of(key.Joiner).Refusal = refusal;
                    }
                })
        );
        await AskAgainAsync([.. missing.Select(key => key.Joiner).Distinct()], cancellationToken);
    }

    private async Task<IReadOnlyList<MissingKey>> MissingAsync(CancellationToken cancellationToken)
    {
        var missing = SyncPlan.KeysLacking(_reports);
        if (missing.Count == 0)
            return missing;

        // Of a shared key each holder has a share of its own, which is never copied; ceremonies bring it.
        var ofShares = await SharedKeysAsync(cancellationToken);
        return
        [
            .. missing.Where(key =>
                !_reports.Any(report => report.Keys.Any(held => held.KeyId == key.KeyId && ofShares.Contains(held.Key)))
            ),
        ];
    }

    private async Task<HashSet<Hash256>> SharedKeysAsync(CancellationToken cancellationToken)
    {
        var shared = await grains.GetGrain<ISharedKeyListGrain>(IGridGrain.Key).ListAsync(null, null, int.MaxValue - 1, cancellationToken);
        return [.. shared.Keys.Select(entry => entry.Key)];
    }

    private async Task<ImmutableArray<NodeReport>> AskAsync(IEnumerable<NodeId> nodes, CancellationToken cancellationToken) =>
        [.. await Task.WhenAll(nodes.Select(node => grains.GetGrain<INodeGrain>(node.ToString()).GetAsync(cancellationToken)))];

    private async Task AskAgainAsync(IReadOnlyCollection<NodeId> nodes, CancellationToken cancellationToken)
    {
        var newer = (await AskAsync(nodes, cancellationToken)).ToDictionary(report => report.Node);
        _reports = [.. _reports.Select(report => newer.GetValueOrDefault(report.Node, report))];
    }

    // As an enclave's status names the issuers of its lists.
    private static string NameOf(RoleCertificate authority) =>
        authority.Cluster is { } number ? $"{authority.Role.Name()}/{number}" : authority.Role.Name();
}

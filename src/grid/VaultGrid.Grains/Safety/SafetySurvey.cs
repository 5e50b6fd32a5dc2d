using VaultGrid.Grains.Clusters.Synchronisation;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Grains.Keys;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Safety;

/// <summary>
/// One look at all keys. It goes by what clusters and shared keys have last heard. A fresh one asks each node once, and the holders of a
/// shared key only where the nodes' reports leave a doubt.
/// </summary>
internal sealed class SafetySurvey(IGrainFactory grains, SharedKeyDesk desk, DealtKeys dealt, GridInventory inventory, bool isFresh)
{
    // Well below what an enclave takes at a time, so that signatures find room.
    private const int KeysAtOnce = 64;

    private readonly DateTimeOffset _now = desk.Time.GetUtcNow();
    private readonly HolderJudge _judge = new(inventory.Nodes, inventory.Trusted, desk.Authorities.Certificates, desk.Time.GetUtcNow());
    private readonly Dictionary<ClusterId, Task<HashSet<Hash256>>> _deleted = [];

    /// <summary>The keys that the catalogue or a node has, and those that only a backup tells of. In order of name.</summary>
    public async Task<ImmutableArray<KeySafety>> TakeAsync(IEnumerable<KeyDesignation> backedUp, CancellationToken cancellationToken)
    {
        IEnumerable<Func<Task<KeySafety?>>> looks =
        [
            .. inventory.Shared.Values.Select(entry => Later(() => OfSharedAsync(entry, cancellationToken))),
            .. inventory.OfClusters.Select(same => Later(() => OfClustersAsync([.. same], cancellationToken))),
            .. backedUp.Where(key => !inventory.Has(key.Key)).Select(key => Later(() => OfUncataloguedAsync(key, cancellationToken))),
        ];
        var found = new List<KeySafety>();
        foreach (var some in looks.Chunk(KeysAtOnce))
            found.AddRange((await Task.WhenAll(some.Select(look => look()))).OfType<KeySafety>());
        return [.. found.OrderBy(key => key.Name, StringComparer.Ordinal).ThenBy(key => key.Key.ToString(), StringComparer.Ordinal)];

        static Func<Task<KeySafety?>> Later(Func<Task<KeySafety?>> look) => look;
    }

    private static KeySafety Verdict(KeyDesignation key, HolderMargin margin, BackupCover cover) =>
        new()
        {
            Key = key.Key,
            KeyId = key.KeyId,
            Name =
                key.KeyId is not { } name ? key.Key.ToString()
                : key.Custody == KeyCustody.Shared.Name() ? name.ToString()
                : $"{key.Clusters[0]}/{name}",
            Custody = key.Custody,
            Clusters = key.Clusters,
            State = (margin.Spare, cover.State) switch
            {
                (null, _) => KeySafety.Missing,
                (> 0, KeySafety.Tested) => KeySafety.Safe,
                _ => KeySafety.AtRisk,
            },
            Spare = margin.Spare ?? 0,
            Holders = [.. margin.Counting],
            Lacking = [.. margin.Lacking],
            HoldersSummary = margin.Summary,
            HoldersRemedy = margin.Remedy,
            Backup = cover.State,
            BackupSummary = cover.Summary,
            BackupRemedy = cover.Remedy,
        };

    private async Task<KeySafety?> OfSharedAsync(SharedKeyEntry entry, CancellationToken cancellationToken)
    {
        var grain = grains.GetGrain<ISharedKeyGrain>(entry.Key.ToString());
        var shares = (await grain.GetSharesAsync(fresh: false, cancellationToken)).Value;
        if (isFresh && shares?.Holders.Any(_judge.IsInDoubt) is true)
            shares = (await grain.GetSharesAsync(fresh: true, cancellationToken)).Value;

        // Deleted, left to other sites, or listed by a ceremony that has yet to end.
        var own = shares?.Holders.Count(holder => desk.Sites.IsLocal(holder.Node)) ?? 0;
        if (shares is null || own == 0)
            return null;
        var records = await RecordsAsync(entry.Key, cancellationToken);
        var earlier = await OfSameQuorumAsync(
            grain,
            records.Bound.Select(backup => backup.Policy).Except([shares.Policy]),
            shares.LastOfRemovedPasskeys,
            cancellationToken
        );
        var verdict = Verdict(
            new(entry.Key, entry.KeyId, KeyCustody.Shared.Name(), [.. shares.Holders.Select(holder => holder.Node.Cluster).Distinct()]),
            HolderMargin.OfShares([.. shares.Holders.Select(holder => _judge.OfShare(entry.Key, holder))], shares.Faulty),
            BackupCover.OfShares(records, shares, own, _now, earlier)
        );
        return await ForeignQuorum.JudgeAsync(verdict, shares.ForeignPolicy, grains, cancellationToken);
    }

    // None from before a backup for other administrators: whoever made that one was told to destroy them.
    private async Task<Hash256[]> OfSameQuorumAsync(
        ISharedKeyGrain key,
        IEnumerable<Hash256> backedUp,
        ulong after,
        CancellationToken cancellationToken
    )
    {
        var former = await Task.WhenAll(backedUp.Select(hash => grains.FindFormerPolicyAsync(hash, cancellationToken)));
        if (former is [] || (await key.GetPolicyAsync(cancellationToken)).Value is not { } told)
            return [];
        var inForce = KeyPolicy.Parse(told.Document.Span).Value;
        return
        [
            .. former
                .OfType<KeyPolicy>()
                .Where(policy => policy.Number > after && policy.Number < inForce.Number)
                .OrderByDescending(policy => policy.Number)
                .TakeWhile(inForce.HasQuorumOf)
                .Select(policy => policy.Hash()),
        ];
    }

    private async Task<KeySafety?> OfClustersAsync(List<(ClusterId Cluster, ClusterKey Key)> listed, CancellationToken cancellationToken)
    {
        var (hash, name) = (listed[0].Key.Key, listed[0].Key.KeyId);
        ImmutableArray<ClusterId> clusters = [.. listed.Select(entry => entry.Cluster)];
        var held = inventory.Held[hash].ToList();

        // A node that hasn't answered since the silo started has told no kinds, and only the key's public part has its threshold.
        var custody = CustodyOf(held.Select(copy => copy.Kind).FirstOrDefault(kind => kind is not null));
        var report =
            custody is null or KeyCustody.Dealt
            && (await dealt.FindAsync(grains, hash, clusters, cancellationToken)).Is(out var found, out _)
                ? found
                : null;
        custody ??= CustodyOf(report?.Kind) ?? (clusters.Length > 1 ? KeyCustody.Dealt : KeyCustody.Copied);
        if (custody == KeyCustody.Shared)
            return await OfUncataloguedAsync(new(hash, name, KeyCustody.Shared.Name(), clusters), cancellationToken);

        // Parts in other grids are judged there, and taken for granted here.
        var all = report?.Threshold?.Clusters ?? clusters;
        var own = all.RemoveAll(cluster => !inventory.Has(cluster));
        List<Holder> members = [.. own.SelectMany(cluster => _judge.OfCopies(cluster, hash))];
        var margin =
            custody == KeyCustody.Copied
                ? HolderMargin.OfCopies(members)
                : HolderMargin.OfParts(members, Math.Max(1, (report?.Threshold?.Threshold ?? all.Length) - (all.Length - own.Length)));
        if (margin.Spare is null && await IsDeletedAsync(hash, own, cancellationToken))
            return null;

        var newest = held.MaxBy(copy => copy.PolicyNumber);
        var records = await RecordsAsync(hash, cancellationToken);
        var cover = BackupCover.OfClusters(records, newest?.Policy ?? listed[0].Key.Policy, newest?.PolicyNumber, own, _now);
        return Verdict(new(hash, name, custody.Value.Name(), own), margin, cover);
    }

    private async Task<KeySafety?> OfUncataloguedAsync(KeyDesignation key, CancellationToken cancellationToken)
    {
        if (await IsDeletedAsync(key.Key, key.Clusters, cancellationToken))
            return null;
        var holders = key.Clusters.SelectMany(cluster => _judge.OfCopies(cluster, key.Key)).Where(holder => holder.Lack != Lack.NoCopy);
        var records = await RecordsAsync(key.Key, cancellationToken);
        return Verdict(key, HolderMargin.OfUncatalogued([.. holders]), BackupCover.OfUnknownPolicy(records));
    }

    private static KeyCustody? CustodyOf(string? kind) =>
        kind is not null && KeyKinds.TryParse(kind, out var known) ? known.Custody() : null;

    private Task<BackupRecords> RecordsAsync(Hash256 key, CancellationToken cancellationToken) =>
        grains.BackupHistory(key).GetRecordsAsync(cancellationToken);

    // A member that was down during a deletion keeps the key in its cluster's list.
    private async Task<bool> IsDeletedAsync(Hash256 key, IEnumerable<ClusterId> clusters, CancellationToken cancellationToken)
    {
        foreach (var cluster in clusters)
        {
            if (!_deleted.TryGetValue(cluster, out var asking))
                _deleted[cluster] = asking = DeletedInAsync(cluster, cancellationToken);
            if ((await asking).Contains(key))
                return true;
        }

        return false;
    }

    private async Task<HashSet<Hash256>> DeletedInAsync(ClusterId cluster, CancellationToken cancellationToken)
    {
        var members = inventory.Nodes.Values.Where(node => node.Node.Cluster == cluster && node.Phase == NodeReport.Member);
        var told = await Task.WhenAll(members.Select(node => RecordPages.DeletedAsync(grains.Enclave(node.Node), cancellationToken)));
        return [.. told.SelectMany(answer => answer.Is(out var keys, out _) ? keys : [])];
    }
}

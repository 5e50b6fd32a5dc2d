using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Clusters.Synchronisation;

/// <summary>Tells members from nodes that were removed or never admitted, which may be behind for ever.</summary>
public sealed class MemberList(IGrainFactory grains)
{
    private const int Limit = 1024;

    // By the record's hash, which never changes its meaning.
    private readonly RecentlyUsed<Hash256, MembershipRecord> _known = new(Limit);

    /// <summary>Those of a cluster's nodes that its newest membership record names; all of them where no node tells that record.</summary>
    public async Task<ImmutableArray<NodeReport>> AmongAsync(ImmutableArray<NodeReport> reports, CancellationToken cancellationToken)
    {
        if (reports.MaxBy(report => report.MembershipNumber)?.Membership is not { } hash)
            return [];
        var membership = await FindAsync(hash, reports, cancellationToken);
        return [.. reports.Where(report => report.Phase != NodeReport.Retired && membership?.Nodes.Contains(report.Node.Index) != false)];
    }

    /// <summary>The newest membership record of these nodes; null where none tells it.</summary>
    public async Task<MembershipRecord?> NewestAsync(ImmutableArray<NodeReport> reports, CancellationToken cancellationToken) =>
        reports.MaxBy(report => report.MembershipNumber)?.Membership is { } hash ? await FindAsync(hash, reports, cancellationToken) : null;

    private async Task<MembershipRecord?> FindAsync(Hash256 hash, ImmutableArray<NodeReport> reports, CancellationToken cancellationToken)
    {
        if (_known.TryFind(hash, out var known))
            return known;
        foreach (var source in reports.Where(report => SyncPlan.Takes(report) && report.Membership == hash))
        {
            var read = await RecordPages.ReadAsync(grains.Enclave(source.Node), RecordChain.Membership, cancellationToken);
            if (!read.Is(out var records, out _) || records is not [.., var last])
                continue;
            if (!MembershipRecord.Parse(last.Record.Document.Span).Is(out var membership, out _) || membership.Hash() != hash)
                continue;
            return _known.GetOrAdd(hash, membership);
        }

        return null;
    }
}

using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Finds a policy that the database has lost, and that too few holders are left to confirm. One of them can stop a restore that lacks it,
/// so a restore must be able to carry it. It is never catalogued, and no client verifies a key by so few statements.
/// </summary>
internal sealed class SurvivorEvidence(SharedKeyDesk desk, IGrainFactory grains, Hash256 key)
{
    /// <summary>The catalogue's answer, or the survivors' where they know a later policy.</summary>
    public async Task<Answer<SharedKeyEvidenceReport>> CompleteAsync(
        Answer<SharedKeyEvidenceReport> told,
        CancellationToken cancellationToken
    )
    {
        var isBeyondRepair = told.ToOutcome().Is(out var known, out var refusal)
            ? known.Statements.Length <= EnclaveDocuments.Certified(known.Certified.Span).Value.Version.Faulty
            : refusal.Code == RefusalCode.KeyUnknown;

        // Across sites, a site that knows the key writes the restore. Each site asks only its own nodes.
        if (!isBeyondRepair || (known is null && !desk.Sites.All.IsEmpty))
            return told;

        var catalogued = known is null ? null : EnclaveDocuments.Evidence(known.Evidence.Span).Value;
        var asked = (await AttachedNodes.ReportsAsync(grains, cancellationToken))
            .Where(node => node.Keys.Any(held => held.Key == key && KeyDiscovery.IsShared(held)))
            .Select(node => AskAsync(node.Node, catalogued, cancellationToken));
        if ((await Task.WhenAll(asked)).OfType<ToldEvidence>().MaxBy(NumberOf) is not { } newest)
            return told;
        var evidence = EnclaveDocuments.Of(newest.Evidence);
        if (known is not null)
            return known with { Evidence = evidence };

        // The next check of the cluster catalogues a key that can be discovered.
        if (await new KeyDiscovery(desk, grains).FindAsync(key, cancellationToken) is not null)
            return told;
        return (await desk.ShareAsync(grains, newest.Node, key, cancellationToken)).Is(out var said, out _)
            ? new SharedKeyEvidenceReport(EnclaveDocuments.Of(said.Certified), evidence, [], [])
            : told;
    }

    private static ulong NumberOf(ToldEvidence told) => KeyPolicy.Parse(told.Evidence.Policy.Span).Value.Number;

    // Null unless the node shows a later policy than the catalogue's, with approvals. Whether they lead there step by step is for the
    // restore to judge: it begins at the backup's policy, which isn't known here.
    private async Task<ToldEvidence?> AskAsync(NodeId node, KeyEvidence? catalogued, CancellationToken cancellationToken)
    {
        if (!(await desk.AskAsync(grains, node, new DescribeKeyCall(key), cancellationToken)).Is(out var stated, out _))
            return null;
        var start = catalogued ?? stated with { Changes = [] };
        var evidence = start.WithLater(stated.Changes);
        var certificates = desk.Authorities.Certificates;
        var isLater = evidence.PolicyHash != start.PolicyHash && PolicyLine.MayLeadOn(evidence, start.PolicyHash, certificates);
        return isLater && evidence.Fits(key, evidence.PolicyHash, certificates) ? new ToldEvidence(node, evidence) : null;
    }
}

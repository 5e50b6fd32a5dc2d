using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Custodies;

/// <summary>
/// Has requests of several clusters carried out: a signature in a session, everything else by each cluster for itself. A cluster that has
/// done its part is not asked again, and one that was asked twice answers the same, so what was cut off goes on where it was.
/// </summary>
internal sealed class DealtKeyExecutor(
    IGrainFactory grains,
    IClusterGateways gateways,
    DocumentSigning documents,
    LateDeletion lateDeletion,
    UnsharedKeys unshared
) : IRequestExecutor
{
    public async Task<Attempt> ExecuteAsync(ApprovedRequest approved, CancellationToken cancellationToken)
    {
        if (approved.Request is not SignRequest sign)
            return await ChangeAsync(approved, cancellationToken);

        var attempt =
            sign.Subject is SigningSubject.Document
                ? await documents.SignAsync(approved.Report, part => SignPartAsync(OrderOf(part), cancellationToken))
                : await SignAsync(OrderOf(approved.Report.Request), cancellationToken);
        if (attempt.Outcome.Refusal is null)
            unshared.Add(sign.Key);
        return attempt;

        SessionOrder OrderOf(ReadOnlyMemory<byte> asked) => new(sign.Key, approved.Report.Clusters, asked, approved.Approvals, default);
    }

    private async Task<Attempt> SignAsync(SessionOrder order, CancellationToken cancellationToken)
    {
        var ended = await SessionRuns.RunAsync(grains, order, cancellationToken);
        return ended.Signature is { } signature
            ? new Attempt(new Carried(signature.Node, signature, order.Key), [], ended.Session)
            : new Attempt(ended.Refusal!.ToRefusal(), [], ended.Session);
    }

    private async Task<PartAttempt> SignPartAsync(SessionOrder order, CancellationToken cancellationToken)
    {
        var ended = await SessionRuns.RunAsync(grains, order, cancellationToken);
        if (ended.Signature is not { } signature)
            return new PartAttempt(ended.Refusal!.ToRefusal(), ended.Session);
        byte[] bytes = [.. signature.R.Span, .. signature.S.Span];
        return new PartAttempt(new SignedPart(signature.Node, signature.PublicKey, bytes, signature, []), ended.Session);
    }

    private async Task<Attempt> ChangeAsync(ApprovedRequest approved, CancellationToken cancellationToken)
    {
        var asked = await Task.WhenAll(approved.Report.Clusters.Select(cluster => ChangeInAsync(cluster, approved, cancellationToken)));
        ImmutableArray<ClusterPart> parts = [.. asked.Select(part => part.Part)];
        if (parts.FirstOrDefault(part => part.Node is null) is not { } refused)
        {
            var key = asked.Select(part => part.Key).FirstOrDefault(told => told is not null) ?? approved.Report.Key;
            return new Attempt(new Carried(parts[0].Node!.Value, null, key), parts);
        }

        var refusal = refused.Refusal!.ToRefusal();
        var done = parts.Where(part => part.Node is not null).Select(part => part.Cluster.ToString()).ToList();
        var progress =
            done.Count == 0
                ? "no cluster has done its part"
                : $"done in cluster {string.Join(", ", done)}; execute it again for the others";
        return new Attempt(new Refusal(refusal.Code, $"cluster {refused.Cluster}: {refusal.Detail} ({progress})"), parts);
    }

    private async Task<(ClusterPart Part, Hash256? Key)> ChangeInAsync(
        ClusterId cluster,
        ApprovedRequest approved,
        CancellationToken cancellationToken
    )
    {
        var report = approved.Report;
        if (report.Parts.FirstOrDefault(part => part.Cluster == cluster) is { Node: not null } done)
            return (done, null);
        if (!DocumentFor(approved.Request, report.Document, cluster).Is(out var own, out var refusal))
            return (new ClusterPart(cluster, null, Refused.Of(refusal)), null);
        var outcome = await gateways
            .To(grains, cluster)
            .PerformAsync(new PerformApproved(report.Request, approved.Approvals, own.Document, own.First), cancellationToken);
        if (outcome.Is(out var performed, out refusal))
            return (new ClusterPart(cluster, performed.Node, null), performed.Key);
        var late =
            refusal.Code == RefusalCode.RequestExpired && RequestDecisions.IsBegunDeletion(report)
                ? await lateDeletion.BringAsync(approved, cluster, cancellationToken)
                : null;
        return (new ClusterPart(cluster, late, late is null ? Refused.Of(refusal) : null), null);
    }

    // Of a deal each cluster is given its own part, and the node that the dealer wrapped it for; all else goes to all as it was filed.
    private static Outcome<(ReadOnlyMemory<byte> Document, NodeId? First)> DocumentFor(
        Request request,
        ReadOnlyMemory<byte> filed,
        ClusterId cluster
    )
    {
        if (request is not DealKeyRequest deal)
            return (filed, null);
        if (!DealPackage.ParseFor(deal, filed.Span).Is(out var package, out var refusal))
            return refusal;
        if (!DealManifest.Parse(package.Manifest.Span).Is(out var manifest, out refusal))
            return refusal;
        return package.For(cluster) is { } document
            ? (document.ToBytes(), manifest.RecipientIn(cluster)?.Node)
            : new Refusal(RefusalCode.RequestMalformed, $"the dealer made no part for cluster {cluster}");
    }
}

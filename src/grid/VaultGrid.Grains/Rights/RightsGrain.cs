using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Clusters;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rights;

namespace VaultGrid.Grains.Rights;

/// <summary>
/// Keeps the rights in force. Whether administrators approved the next is an enclave's to say: it knows who they are now, and writes it
/// into its audit log.
/// </summary>
internal sealed class RightsGrain(
    [Kept("rights")] Kept<RightsState> kept,
    NodeRoute routing,
    IOptions<GridGrainOptions> options,
    TimeProvider time
) : Grain, IRightsGrain
{
    private RightsOptions Settings => options.Value.Rights;

    private ClusterId? Substitute => Settings.ApprovingCluster is { } number ? new ClusterId(number) : null;

    private bool IsClosed => kept.State is { IsOpen: false, Document.IsEmpty: true };

    public async Task<RightsReport> GetAsync(CancellationToken cancellationToken)
    {
        if (kept.State.IsOpen is null)
        {
            // CAs come through a door, which asks here first: a grid that has some already is older than rights are.
            var isOlder = (await GrainFactory.GetGrain<IAuthoritiesGrain>(IGridGrain.Key).GetAsync(cancellationToken)).Value is not null;
            await kept.WriteAsync(state => state.IsOpen is null ? state with { IsOpen = isOlder } : state, cancellationToken);
        }

        if (Settings.OpenUntilApproved && kept.State.Request is null)
            return new RightsReport(IsOpen: true, default, Substitute);
        if (IsClosed && Settings.Founder is { } founder && await NodesAsync(cancellationToken) is [var first, ..])
            return new RightsReport(
                IsOpen: false,
                GridRights.Founding(CertificateIdentity.Client(founder).Value, Substitute ?? first.Cluster).ToUtf8(),
                Substitute
            );
        return new RightsReport(kept.State.IsOpen is true, kept.State.Document, Substitute);
    }

    public async Task<Answer<Nothing>> FoundAsync(string founder, CancellationToken cancellationToken)
    {
        if (!IsClosed || Settings.Founder is not null)
            return Nothing.Value;
        if (!CertificateIdentity.Parse(founder).Is(out var client, out _) || client.Role != CertificateRole.Client)
            return new Refusal(RefusalCode.CallerRefused, "a grid is set up under a client's certificate");

        // A database that was lost must not hand a grid with keys to whoever comes first: every node has to say that it is fresh.
        const string WayOut = "name the client that sets it up in the silos' VaultGrid:Grains:Rights:Founder";
        var nodes = await NodesAsync(cancellationToken);
        var reports = await Task.WhenAll(
            nodes.Select(node => GrainFactory.GetGrain<INodeGrain>(node.ToString()).GetAsync(cancellationToken))
        );
        if (reports.Any(report => report.Admins is not null))
            return new Refusal(RefusalCode.CallerRefused, $"this grid has provisioned nodes and no rights: {WayOut}");
        if (nodes.IsEmpty || reports.Any(report => report.Phase == NodeReport.Detached))
            return new Refusal(RefusalCode.EnclaveDetached, $"not every enclave of this new grid answers: start them, or {WayOut}");

        await kept.WriteAsync(state => state with { Document = GridRights.Founding(client, nodes[0].Cluster).ToUtf8() }, cancellationToken);
        return Nothing.Value;
    }

    public async Task<Answer<PerformedApproved>> ChangeAsync(PerformApproved command, CancellationToken cancellationToken)
    {
        if (!RequestDocument.Parse(command.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Hash != kept.State.Request)
        {
            if (!GridRights.Parse(command.Document.Span).Is(out var next, out refusal))
                return refusal;
            if (await CheckAsync(document.Request, next, cancellationToken) is { } misfit)
                return misfit;

            var routes = new RoutedCall(GrainFactory, document.Request.Cluster);
            var route = await routes.RouteAsync(nodes => routing.For(document.Request, nodes), cancellationToken);
            var call = new PerformCall(
                command.Request,
                [.. command.Approvals.Select(approval => new Approval(approval.Certificate, approval.Signature))],
                default
            );
            if (!(await routes.AskAsync(route, call, cancellationToken)).Is(out var served, out refusal))
                return refusal;
            var changed = new RightsState
            {
                IsOpen = false,
                Document = command.Document,
                Request = document.Hash,
                Performed = new PerformedApproved(served.Node, null),
            };
            await kept.WriteAsync(_ => changed, CancellationToken.None);
        }

        await Task.Delay(RightsView.Lease, time, CancellationToken.None);
        return kept.State.Performed!;
    }

    private async Task<Refusal?> CheckAsync(Request asked, GridRights next, CancellationToken cancellationToken)
    {
        if (asked is not ChangeRightsRequest request || request.Rights != next.Hash())
            return new Refusal(RefusalCode.RequestMalformed, "the request doesn't name these rights");
        var inForce = kept.State.Document.IsEmpty ? null : GridRights.Parse(kept.State.Document.Span).Value;
        if (request.Replaces != (inForce is { Number: > 0 } ? inForce.Hash() : null) || next.Number != (inForce?.Number ?? 0) + 1)
            return new Refusal(RefusalCode.StateConflict, "the request replaces other rights than those in force");

        var approving = Substitute ?? inForce?.Approving ?? (await NodesAsync(cancellationToken)).FirstOrDefault().Cluster;
        if (request.Cluster != approving)
            return new Refusal(RefusalCode.RequestCluster, $"rights are approved by the administrators of cluster {approving}");
        if (next.Approving == approving)
            return null;
        var heirs = await GrainFactory.GetGrain<IClusterGrain>(next.Approving.ToString()).GetAsync(cancellationToken);
        return heirs.Nodes.Any(node => node.Phase == NodeReport.Member)
            ? null
            : new Refusal(
                RefusalCode.ClusterUnknown,
                $"no member of cluster {next.Approving} answers: nobody could approve the next change"
            );
    }

    private async Task<ImmutableArray<NodeId>> NodesAsync(CancellationToken cancellationToken) =>
        (await GrainFactory.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken)).Nodes;
}

using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Customers;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Grains.Trusts;

namespace VaultGrid.Grains.Approvals;

/// <content>Brings the request to whoever carries out its kind.</content>
internal sealed partial class RequestHandling
{
    private async Task<Attempt> PerformAsync(RequestReport report, Attempt? tried, CancellationToken cancellationToken)
    {
        var attempt = tried ?? await AttemptAsync(report, _record.Approvals, cancellationToken);
        if (attempt.Outcome.Refusal?.Code != RefusalCode.StateStale)
            return attempt;

        // No node that answers has heard the news that the request speaks of; perhaps one has that was passed over.
        await SynchroniseAsync(cancellationToken);
        return await AttemptAsync(report, _record.Approvals, cancellationToken);
    }

    private async Task<Attempt> BringAsync(
        RequestReport report,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        var (grains, request) = (desk.Grains, Document.Request);
        var isUnshared = request is SignRequest signing && desk.Unshared.Contains(signing.Key);
        if (!isUnshared && await SharedKeyExecution.TakesAsync(grains, request, cancellationToken))
        {
            if (await CheckSitesAsync(approvals, cancellationToken) is { } lacking)
                return lacking;
            var made = await KeyAllowance.WithinHoldersAsync<Attempt>(
                grains,
                request,
                async () =>
                    await SharedKeyExecution.PerformAsync(
                        desk.SharedKeys,
                        grains,
                        report,
                        request,
                        approvals,
                        desk.Options.SigningPatience,
                        cancellationToken
                    ),
                cancellationToken
            );
            return made.Is(out var attempt, out var refusal) ? attempt : new Attempt(refusal, []);
        }

        var other = await AttemptUnsharedAsync(report, approvals, cancellationToken);
        if (!isUnshared && request is SignRequest signed && other.Outcome.Refusal is null)
            desk.Unshared.Add(signed.Key);
        return other;
    }

    private async Task<Attempt?> CheckSitesAsync(ImmutableArray<GivenApproval> approvals, CancellationToken cancellationToken)
    {
        var request = Document.Request;
        if (await SiteTally.OfAsync(desk, request, cancellationToken) is not { } tally)
            return null;
        var approvers = desk.Screen.Recall(approvals).Admins;
        return tally.AreEnough(approvers) || await IsInForceAsync(cancellationToken)
            ? null
            : new Attempt(tally.Refuse(approvers), tally.Lacking(approvers));
    }

    private async Task<Attempt> AttemptUnsharedAsync(
        RequestReport report,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        var (grains, request) = (desk.Grains, Document.Request);
        if (request is ChangeRightsRequest)
        {
            var changed = await grains
                .GetGrain<IRightsGrain>(IGridGrain.Key)
                .ChangeAsync(new PerformApproved(report.Request, approvals, report.Document, null), cancellationToken);
            return new Attempt(changed.ToOutcome().Then<Carried>(done => new Carried(done.Node, null, null)), []);
        }

        if (request is not BootstrapTrustRequest && request.Clusters is not null)
            return Noted(await desk.Joint.PerformAsync(grains, report, request, approvals, cancellationToken));
        var call = new PerformCall(
            report.Request,
            [.. approvals.Select(approval => new Approval(approval.Certificate, approval.Signature))],
            report.Document
        );
        var outcome = request switch
        {
            SignRequest sign => await SignAsync(sign, call, cancellationToken),
            BootstrapTrustRequest => await BootstrapSealing.PerformAsync(grains, call, report.Caller, cancellationToken),
            _ => await KeyAllowance.WithinAsync(
                grains,
                request.Cluster,
                request,
                () => ChangeAsync(request, call, cancellationToken),
                cancellationToken
            ),
        };
        return Attempt.Of(outcome, request, report);
    }

    private async Task<Outcome<Served<Performed>>> SignAsync(SignRequest request, PerformCall call, CancellationToken cancellationToken)
    {
        var routes = new RoutedCall(desk.Grains, request.Cluster);
        if (request.Keepers is { Nodes: [var keeper] })
            return await routes.AskAsync([keeper.Node], call, cancellationToken);
        var isCounted = await IsCountedAsync(request, cancellationToken);
        var route = await desk.Holders.RouteAsync(desk.Grains, request, isCounted, cancellationToken);
        if (route.IsEmpty)
            route = await routes.RouteAsync(
                nodes => new SigningRoutes(desk.Routing, nodes, _ => true).For(request.Key, isCounted),
                cancellationToken
            );
        if (!isCounted)
            return await routes.AskAsync(route, call, cancellationToken);

        var outcome = await routes.AskAsync(desk.Holders.Signers.Prefer(request, route), call, cancellationToken);
        if (outcome.Is(out var served, out _))
            desk.Holders.Signers.Remember(request, served.Node);
        return outcome;
    }

    // A client's own call names no policy, and is always under rules. A policy that the grid hasn't seen yet may have totals too.
    private async ValueTask<bool> IsCountedAsync(SignRequest request, CancellationToken cancellationToken) =>
        request.Policy == default
        || await desk.Policies.FindAsync(desk.Grains, request, cancellationToken) is null or { Rules.HasTotals: true };

    private async Task<Outcome<Served<Performed>>> ChangeAsync(Request request, PerformCall call, CancellationToken cancellationToken)
    {
        var routes = new RoutedCall(desk.Grains, request.Cluster);
        var route = await routes.RouteAsync(nodes => desk.Routing.For(request, nodes), cancellationToken);
        if (_record.Tried is { } tried && route.Contains(tried))
            route = route.Remove(tried).Insert(0, tried);
        if (route is [var first, ..] && first != _record.Tried)
            _record = await desk.Records.SaveAsync(_record with { Tried = first });
        return await routes.AskAsync(route, call, cancellationToken);
    }

    // Clusters of other grids see to themselves.
    private async Task SynchroniseAsync(CancellationToken cancellationToken)
    {
        var known = (await desk.Grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken))
            .Nodes.Select(node => node.Cluster)
            .ToHashSet();
        await Task.WhenAll(
            ClustersOf(Report!)
                .Where(known.Contains)
                .Select(cluster => desk.Grains.GetGrain<ISynchronisationGrain>(cluster.ToString()).SynchroniseAsync(cancellationToken))
        );
    }
}

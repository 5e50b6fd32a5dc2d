using Microsoft.Extensions.Options;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Approvals;

/// <summary>Brings a removal of payees to the key's holders once the quorum has approved it, whatever becomes of its change.</summary>
internal sealed class ApprovedRemovals(
    IGrainFactory grains,
    RequestRecords records,
    LapsedApprovals lapsed,
    PolicyView policies,
    IOptions<GridGrainOptions> options,
    TimeProvider time
)
{
    /// <summary>Does nothing for another request, and for too few approvals. It may be repeated.</summary>
    /// <returns>Why the grid has not taken an approved removal.</returns>
    public async Task<Refusal?> ActAsync(StoredRequest stored, CancellationToken cancellationToken)
    {
        if (stored.Report is null || stored.Request is not ChangePolicyRequest { Removes: not [] } change)
            return null;
        var line = await LineAsync(stored.Record, cancellationToken);
        if (RequestDecisions.At(line[0].Report!, time.GetUtcNow()).State != RequestState.Open)
            return null;
        if (await policies.InForceAsync(grains, change.Key, stored.Clusters, cancellationToken) is not { } inForce)
            return new Refusal(RefusalCode.GridUnavailable, "no node tells the key's policy now");

        var approvals = ApprovalsOf(line);
        var removals = change
            .Removes.Select(mark => PayeeRemoval.Of(change.Key, mark, approvals))
            .Where(removal => !removal.Mark.IsEndedBy(inForce) && FreezeCheck.Under(inForce, removal).Refusal is null);
        var freezes = grains.GetGrain<IFreezesGrain>(IGridGrain.Key);

        // The grid stores them before it asks any holder, so one that hangs needn't be waited for.
        var bringing = Task.WhenAll(
            removals.Select(one => freezes.FreezeAsync(change.Cluster, new(one.ToString()), CancellationToken.None))
        );
        bringing.Ignore();
        var hasEnded = await bringing.EndsWithinAsync(options.Value.StatusTimeout, time, cancellationToken);
        return hasEnded ? (await bringing).Select(answer => answer.Refusal?.ToRefusal()).FirstOrDefault(why => why is not null) : null;
    }

    /// <summary>Before an execution: a change that leaves its payee listed must not be done before the removal is stored.</summary>
    public async Task<Refusal?> ActFirstAsync(StoredRequest stored, CancellationToken cancellationToken) =>
        stored is { Report: { } report, Request: ChangePolicyRequest { Removes: not [] } change }
        && KeyPolicy.Parse(report.Document.Span).Is(out var next, out _)
        && !change.Removes.All(mark => mark.IsEndedBy(next))
            ? await ActAsync(stored, cancellationToken)
            : null;

    // Whoever has rejected a later request has taken back the approval of an earlier one.
    private static List<RemovalApproval> ApprovalsOf(List<RequestRecord> line) =>
        [
            .. line.SelectMany(record => record.Approvals, (record, given) => (record.Report!.Request, Given: given))
                .Select(one => (one.Request, one.Given, By: RoleCertificate.Parse(one.Given.Certificate.Span).Value.Identity.Uri))
                .Where(one => !line.Exists(record => record.Report!.IsRejectedBy(one.By)))
                .DistinctBy(one => one.By)
                .Select(one => new RemovalApproval(one.Request, new Approval(one.Given.Certificate, one.Given.Signature))),
        ];

    // All requests of one removal, newest first.
    private async Task<List<RequestRecord>> LineAsync(RequestRecord known, CancellationToken cancellationToken)
    {
        List<RequestRecord> line = [await lapsed.RemoveFromAsync(known, cancellationToken)];
        while (await FindAsync(line[0].Report!.RefiledAs) is { } later)
            line.Insert(0, later);
        while (await FindAsync(line[^1].Report!.RefiledFrom) is { } earlier)
            line.Add(earlier);
        return line;

        async Task<RequestRecord?> FindAsync(RequestId? id) =>
            id is { } linked && await records.FindAsync(linked, cancellationToken) is { Report: not null } record
                ? await lapsed.RemoveFromAsync(record, cancellationToken)
                : null;
    }
}

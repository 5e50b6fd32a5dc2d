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
    public async Task ActAsync(StoredRequest stored, CancellationToken cancellationToken)
    {
        if (stored.Report is null || stored.Request is not ChangePolicyRequest { Removes: not [] } change)
            return;
        if (stored.Report is { State: not RequestState.Open, RefiledAs: null })
            return;
        if (await policies.InForceAsync(grains, change.Key, stored.Clusters, cancellationToken) is not { } inForce)
            return;

        var lines = await OpenLinesAsync(change.Key, stored.Record, cancellationToken);
        var removals = change
            .Removes.Select(mark => RemovalOf(change.Key, mark, lines))
            .OfType<KeyFreeze>()
            .Where(removal => !removal.Mark.IsEndedBy(inForce) && FreezeCheck.Under(inForce, removal).Refusal is null);
        var freezes = grains.GetGrain<IFreezesGrain>(IGridGrain.Key);

        // The grid stores them before it asks any holder, so one that hangs needn't be waited for.
        var bringing = Task.WhenAll(
            removals.Select(one => freezes.FreezeAsync(change.Cluster, new(one.ToString()), CancellationToken.None))
        );
        bringing.Ignore();
        if (await bringing.EndsWithinAsync(options.Value.StatusTimeout, time, cancellationToken))
            await bringing;
    }

    // Administrators may have chosen different requests for it, such as a combined one and its part.
    private static KeyFreeze? RemovalOf(Hash256 key, FreezeMark payee, List<List<RequestRecord>> lines)
    {
        var asking = (
            from line in lines
            from mark in MarksOf(line[0])
            where mark.HasSubjectOf(payee)
            select (Line: line, Mark: mark)
        ).ToList();
        if (asking is [])
            return null;
        var approvals = asking.SelectMany(one => ApprovalsOf(one.Line, one.Mark)).DistinctBy(one => one.By).Select(one => one.Approval);
        return PayeeRemoval.Of(key, asking.MinBy(one => one.Mark.Round).Mark, [.. approvals]);
    }

    // Whoever has rejected a later request has taken back the approval of an earlier one.
    private static IEnumerable<(string By, RemovalApproval Approval)> ApprovalsOf(List<RequestRecord> line, FreezeMark mark) =>
        from record in line
        where MarksOf(record).Contains(mark)
        from given in record.Approvals
        let admin = RoleCertificate.Parse(given.Certificate.Span).Value.Identity.Uri
        where !line.Exists(other => other.Report!.IsRejectedBy(admin))
        select (admin, new RemovalApproval(record.Report!.Request, new Approval(given.Certificate, given.Signature)));

    private static ImmutableArray<FreezeMark> MarksOf(RequestRecord record) =>
        RequestDocument.Parse(record.Report!.Request.Span).Value.Request is ChangePolicyRequest change ? change.Removes : [];

    // The lines of the key's open removals. The record of the request at hand may be newer than the stored one.
    private async Task<List<List<RequestRecord>>> OpenLinesAsync(Hash256 key, RequestRecord known, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        List<List<RequestRecord>> lines = [await LineAsync(known, cancellationToken)];
        foreach (var filed in (await grains.ChangesOf(key).ListAsync(cancellationToken)).Changes.Where(filed => filed.OpenUntil >= now))
        {
            if (lines.Exists(line => line.Exists(record => record.Report!.RequestId == filed.Request)))
                continue;
            if (await records.FindAsync(filed.Request, cancellationToken) is { Report: not null } other && MarksOf(other) is not [])
                lines.Add(await LineAsync(other, cancellationToken));
        }

        return lines.FindAll(line => RequestDecisions.At(line[0].Report!, now).State == RequestState.Open);
    }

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

using System.Text;

namespace VaultGrid.Grains.Approvals;

/// <summary>Files an overtaken change again on the policy in force, with the same asker and expiry, and without approvals.</summary>
internal sealed class ChangeRefiling(IGrainFactory grains, FiledChangeList filed)
{
    /// <summary>The new request, or why there is none. A repetition files nothing more.</summary>
    public async Task<Outcome<Refiled>> FileAsync(OpenChange change, RequestReport report, CancellationToken cancellationToken)
    {
        // Its filer has the bytes, and would wait for those. A removal must not wait for anybody.
        if (!report.ExecutesWhenApproved && change.Request.Removes.IsEmpty)
            return new Refusal(RefusalCode.PolicySuperseded, "its filer was to execute it");
        if (change.Basis is not { } basis)
            return new Refusal(RefusalCode.PolicySuperseded, "the grid doesn't know the policy that it was written for");
        if (await IsOutdatedAsync(change, basis, cancellationToken))
            return new Refusal(RefusalCode.PolicySuperseded, "that change has prices which were asked for later");
        var rebased = PolicyMerge.Rebase(basis, change.Next, change.InForce);

        // A removal goes on without the parts that no longer fit. One that left its payee listed may take them out now.
        var unfit = rebased.Refusal;
        if (change.IsStillToRemove && (unfit is not null || PolicyEdit.Between(basis, change.Next) is null))
            rebased = PolicyMerge.Removing(change.InForce, change.Request.Removes);
        if (!rebased.Is(out var next, out var refusal))
            return refusal;

        var request = RequestDocument.Of(Rewritten(change, next));
        var twin = (await filed.BringingAsync(change.Request.Key, next.Hash(), cancellationToken)).Find(IsTwin);
        var id = twin?.RequestId ?? request.Request.Id;
        var submission = new SubmitRequest(request.Utf8, next.ToUtf8(), report.Caller) { RefiledFrom = report.RequestId };
        if (twin is null && (await grains.Request(id).SubmitAsync(submission, cancellationToken)).Refusal is { } unfiled)
            return unfiled.ToRefusal();
        if (twin is not { ExecutesWhenApproved: true })
            _ = await grains.Request(id).ExecuteWhenApprovedAsync(new ExecutionWish(report.Executor), cancellationToken);
        return new Refiled(id, unfit);

        // A crash may have come between the filing and the old request's end, and another change since.
        bool IsTwin(RequestReport other) =>
            other is { State: RequestState.Open, Refusal: null }
            && RequestDocument.Parse(other.Request.Span).Is(out var document, out _)
            && other.RequestId != report.RequestId
            && ((ChangePolicyRequest)document.Request).Removes.SequenceEqual(((ChangePolicyRequest)request.Request).Removes)
            && (other.Caller, other.Expires, document.Request.Purpose) == (report.Caller, report.Expires, request.Request.Purpose);
    }

    // The expiry tells which was asked for later, since filing again keeps it.
    private async Task<bool> IsOutdatedAsync(OpenChange change, KeyPolicy basis, CancellationToken cancellationToken) =>
        PolicyEdit.Between(basis, change.Next) is { Prices: not [], Enrolled: [], Withdrawn: [], Lifted: [] } asked
        && PolicyEdit.Between(basis, change.InForce)?.Replaces(asked) is true
        && (await filed.BringingAsync(change.Request.Key, change.InForce.Hash(), cancellationToken)).Exists(winner =>
            winner.Expires > change.Request.Expires
        );

    // Every site that has the old request writes the same bytes. A removal keeps its marks, so that its approvals count on.
    private static ChangePolicyRequest Rewritten(OpenChange change, KeyPolicy next)
    {
        var (old, basis) = (change.Request, change.InForce.Hash());
        var name = Hash256.Of("refiled-change", Encoding.UTF8.GetBytes($"{old.Id} {basis}"));
        return old with
        {
            Id = RequestId.FromRandom(name.ToArray().AsSpan(0, 16)),
            Policy = basis,
            Replaces = basis,
            NextPolicy = next.Hash(),
            Removes = old.Removes.IsEmpty
                ? PayeeRemoval.MarksOf(change.InForce, next)
                : old.Removes.RemoveAll(mark => mark.IsEndedBy(change.InForce)),
        };
    }
}

/// <summary>The request that takes an overtaken one's place.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Unfit">Why it has only the removal; null where it has the whole change.</param>
internal sealed record Refiled(RequestId Id, Refusal? Unfit);

using VaultGrid.Grains.Freezes;
using VaultGrid.Grains.Keys;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// A key's open changes stand side by side on its policy in force. An approval signs the whole next policy, so none is taken on top of
/// another policy: it would stand for all that this one differs in.
/// </summary>
internal sealed class OpenChanges(
    IGrainFactory grains,
    FiledChangeList filed,
    ChangeRefiling refiling,
    PolicyView policies,
    FreezeView freezes,
    TimeProvider time
)
{
    /// <summary>Refuses a change that builds on a policy which is yet to come; <c>state.stale</c>.</summary>
    public async Task<Refusal?> CheckBasisAsync(Request request, RequestReport report, CancellationToken cancellationToken) =>
        await ReadAsync(request, report, cancellationToken) is { IsAhead: true } change
            ? new Refusal(
                RefusalCode.StateStale,
                $"the change builds on policy {change.Next.Number - 1} of '{change.InForce.KeyId}', and number {change.InForce.Number} is in force: write it anew"
            )
            : null;

    /// <summary>Ends an open change that can't take effect any more. One that another has overtaken is filed again first.</summary>
    /// <returns>Why it has ended; null where it stays open.</returns>
    public async Task<Refusal?> SettleAsync(StoredRequest stored, CancellationToken cancellationToken)
    {
        if (stored.Get().Value is not { State: RequestState.Open } report)
            return null;
        if (await ReadAsync(stored.Request, report, cancellationToken) is not { } change)
            return null;
        if (await EndOfAsync(change, report, cancellationToken) is not var (why, isWanted))
            return null;

        if (isWanted)
        {
            var isFiled = (await refiling.FileAsync(change, report, cancellationToken)).Is(out var again, out var unfiled);
            report = report with { RefiledAs = again?.Id };
            why +=
                !isFiled ? $", and {unfiled!.Detail}; ask for it again"
                : again!.Unfit is { } unfit ? $", and {unfit.Detail}; only its removal is filed again, as request {again.Id}"
                : $"; it is filed again as request {again.Id}";
            if (isFiled && !change.Request.Removes.IsEmpty && !stored.Approvals.IsEmpty)
                why += ", and its approvals still count for the removal";
        }

        var ended = new Refusal(RefusalCode.PolicySuperseded, why);
        await stored.SaveAsync(RequestDecisions.Refuse(report, ended, time.GetUtcNow()));
        return ended;
    }

    /// <summary>True where <see cref="SettleAsync"/> would end it. Stores nothing.</summary>
    public async Task<bool> HasEndedAsync(Request request, RequestReport report, CancellationToken cancellationToken) =>
        await ReadAsync(request, report, cancellationToken) is { } change
        && await EndOfAsync(change, report, cancellationToken) is not null;

    /// <summary>Closes an open change for the caller who filed it. Enclaves hear nothing of that.</summary>
    public async Task<Answer<RequestReport>> WithdrawAsync(StoredRequest stored, string caller)
    {
        if (!(await stored.SettleAsync()).Is(out var report, out var refusal))
            return refusal;
        if (stored.Request is not ChangePolicyRequest change)
            return new Refusal(RefusalCode.RequestAction, "only a change of a key's policy can be withdrawn; reject any other request");
        if (IdentityOf(report.Caller) != IdentityOf(caller))
            return new Refusal(
                RefusalCode.CallerRefused,
                $"only {IdentityOf(report.Caller)} can withdraw it; administrators can reject it"
            );
        if (report.State == RequestState.Done)
            return new Refusal(RefusalCode.StateConflict, "the change has taken effect");
        if (report.RefiledAs is { } again)
            return new Refusal(RefusalCode.PolicySuperseded, $"it was filed again as request {again}: withdraw that one");
        if (report.State != RequestState.Open)
            return report;
        if (RejectionDecisions.WhyTooLate(report, stored.Request, hasQuorum: true, wasSent: stored.Record.Tried is not null) is { } late)
            return late;
        if ((await freezes.KnownOfAsync(change.Key)).All.FirstOrDefault(one => change.Removes.Any(one.Mark.HasSubjectOf)) is { } acting)
            return new Refusal(
                RefusalCode.StateConflict,
                $"the quorum has removed {acting.Mark.Subject} already; to pay it again, let this change take effect, and add it anew"
            );
        var withdrawn = new Refusal(RefusalCode.RequestWithdrawn, $"withdrawn by {IdentityOf(caller)}");
        return await stored.SaveAsync(RequestDecisions.Refuse(report, withdrawn, time.GetUtcNow()));
    }

    // The relay that a call came through may follow.
    private static string IdentityOf(string caller) => caller.Split(' ')[0];

    private static bool IsDone(RequestReport report) => report.State == RequestState.Done;

    // Null for another request, for a change that some clusters have carried out, and where only enclaves can tell.
    private async Task<OpenChange?> ReadAsync(Request request, RequestReport report, CancellationToken cancellationToken)
    {
        if (request is not ChangePolicyRequest change || report.Parts.Any(part => part.Node is not null))
            return null;

        // Looking for its policy first brings one that another site has put in force.
        var basis = await policies.FindAsync(grains, change, cancellationToken);
        var inForce = await policies.InForceAsync(grains, change.Key, change.Clusters?.All ?? [change.Cluster], cancellationToken);
        return inForce is not null && KeyPolicy.Parse(report.Document.Span).Is(out var next, out _)
            ? new OpenChange(change, basis, next, inForce)
            : null;
    }

    private async Task<(string Why, bool IsWanted)?> EndOfAsync(
        OpenChange change,
        RequestReport report,
        CancellationToken cancellationToken
    )
    {
        var (request, basis, next, inForce) = change;
        var needless = ($"'{inForce.KeyId}' has this change already, by another request", false);
        var overtaken = ($"another change of '{inForce.KeyId}' took effect first", true);

        // Unless another request has brought its policy, it has taken effect, and a crash has kept its record from saying so.
        if (
            inForce.Hash() != request.Replaces
            && (
                inForce.Hash() == request.NextPolicy
                || await grains.FindFormerPolicyAsync(request.NextPolicy, cancellationToken) is not null
            )
        )
        {
            var isByAnother = (await filed.BringingAsync(request.Key, request.NextPolicy, cancellationToken)).Exists(IsDone);
            return isByAnother ? (change.IsStillToRemove ? overtaken : needless) : null;
        }

        if (basis is not null && await freezes.FindRefrozenAsync(request.Key, [.. next.Lifts.Since(basis.Lifts)]) is { } lifted)
            return ($"{lifted.Subject} was frozen again after this lift was asked for", false);
        if (await WasQueuedAsync(change, report, cancellationToken))
            return ("it was written on top of a change that had not taken effect", true);
        if (inForce.Hash() == request.Replaces || change.IsAhead)
            return null;
        if (basis is null || change.IsStillToRemove)
            return overtaken;
        return PolicyEdit.Between(basis, next)?.IsIn(inForce) ?? !request.Removes.IsEmpty ? needless : overtaken;
    }

    // Release 0.6.0 stored such requests. Their approvals must not wake up when the other change takes effect.
    private async Task<bool> WasQueuedAsync(OpenChange change, RequestReport report, CancellationToken cancellationToken) =>
        report.Refusal?.ToRefusal().Code == RefusalCode.PolicyWaiting
        || (
            change.IsAhead
            && await filed.BringingAsync(change.Request.Key, change.Request.Replaces, cancellationToken) is [_, ..] earlier
            && !earlier.Exists(IsDone)
        );
}

/// <summary>A change beside its key's policy in force.</summary>
/// <param name="Request">The request.</param>
/// <param name="Basis">The policy that it replaces; null for one that the grid hasn't seen.</param>
/// <param name="Next">The policy that it asks for.</param>
/// <param name="InForce">The key's policy, as far as the grid knows.</param>
internal sealed record OpenChange(ChangePolicyRequest Request, KeyPolicy? Basis, KeyPolicy Next, KeyPolicy InForce)
{
    public bool IsAhead => Next.Number - 1 > InForce.Number;

    /// <summary>Its next policy can't tell this: removals that leave their payees listed all ask for the same one.</summary>
    public bool IsStillToRemove => !Request.Removes.All(mark => mark.IsEndedBy(InForce));
}

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// The commands that take a request from its filing to its result. Each decides, persists, then acts. What an enclave did before a crash is
/// found by asking it again, because a signature is repeatable and everything else names what it replaces.
/// </summary>
internal sealed class RequestHandling(
    RequestFiling filing,
    ApprovalGathering gathering,
    RequestExecution execution,
    OpenChanges changes,
    ApprovedRemovals removals,
    SessionJournals journals,
    TimeProvider time
)
{
    public async Task<Answer<RequestReport>> SubmitAsync(StoredRequest stored, SubmitRequest command, CancellationToken cancellationToken)
    {
        if (!(await filing.FileAsync(stored, command, cancellationToken)).Is(out var report, out var refusal))
            return refusal;
        if (stored.Report is not null)
            return report;
        return await changes.CheckBasisAsync(stored.Request, report, cancellationToken) is { } ahead
            ? ahead
            : await stored.SaveAsync(report);
    }

    public async Task<Answer<RequestReport>> ApproveAsync(StoredRequest stored, GivenApproval approval, CancellationToken cancellationToken)
    {
        if (!(await stored.SettleAsync()).Is(out var report, out var refusal))
            return refusal;
        if (await changes.SettleAsync(stored, cancellationToken) is not null)
            report = stored.Report!;
        if (!IsRefiledRemoval(stored) && await filing.ClosedAsync(stored, report, cancellationToken) is { } closed)
            return closed;
        if (await changes.CheckBasisAsync(stored.Request, report, cancellationToken) is { } unfounded)
            return unfounded;
        var approved = await gathering.AddAsync(stored, report, [approval], cancellationToken);
        await removals.ActAsync(stored, cancellationToken);
        return approved;
    }

    public Task<Answer<RequestReport>> ExecuteAsync(StoredRequest stored, CancellationToken cancellationToken) =>
        journals.LeavingOneAsync(stored, async () =>
        {
            if (!(await stored.SettleAsync()).Is(out var report, out var refusal))
                return refusal;
            if (await filing.ClosedAsync(stored, report, cancellationToken) is { } closed)
                return closed;
            return await execution.ExecuteAsync(stored, report, tried: null, cancellationToken);
        });

    public Task<Answer<RequestReport>> ExecuteApprovedAsync(
        StoredRequest stored,
        ExecuteRequest command,
        CancellationToken cancellationToken
    ) => journals.LeavingOneAsync(stored, async () =>
        {
            if (!(await filing.FileAsync(stored, command.Submission, cancellationToken)).Is(out var report, out var refusal))
                return refusal;
            if (
                IsRefiledRemoval(stored) && (await gathering.AddAsync(stored, report, command.Approvals, cancellationToken)).Refusal is null
            )
                await removals.ActAsync(stored, cancellationToken);
            if (await filing.ClosedAsync(stored, report, cancellationToken) is { } closed)
                return closed;

            var tried = await execution.TrySignUnfiledAsync(stored, report, command.Approvals, cancellationToken);
            if (tried is { Outcome.Refusal: null })
                return stored.Report!;
            if (!(await gathering.AddAsync(stored, report, command.Approvals, cancellationToken)).Is(out report, out refusal))
                return refusal;

            // What an enclave said of the same approvals holds; of fewer it would say something else.
            var areSame = stored.Approvals.Length == command.Approvals.Length;
            return await execution.ExecuteAsync(stored, report, areSame ? tried : null, cancellationToken);
        });

    /// <summary>Stores what time and other changes have made of the request.</summary>
    public async Task<Answer<RequestReport>> SettleAsync(StoredRequest stored, CancellationToken cancellationToken)
    {
        await removals.ActAsync(stored, cancellationToken);
        _ = await changes.SettleAsync(stored, cancellationToken);
        return await stored.SettleAsync();
    }

    /// <summary>Stores the wish with an open request. Of several callers, the last one's right counts.</summary>
    public static async Task<Answer<RequestReport>> KeepWishAsync(StoredRequest stored, ExecutionWish wish)
    {
        if (!(await stored.SettleAsync()).Is(out var report, out var refusal))
            return refusal;
        if (report.State != RequestState.Open || (report.ExecutesWhenApproved && report.Executor == wish.Caller))
            return report;
        return await stored.SaveAsync(report with { ExecutesWhenApproved = true, Executor = wish.Caller });
    }

    /// <summary>Executes the request, unless the silo can tell that it lacks approvals, or its filer has lost the right.</summary>
    public async Task<Answer<RequestReport>> ExecuteIfApprovedAsync(
        StoredRequest stored,
        IExecutionRights rights,
        CancellationToken cancellationToken
    )
    {
        if (await changes.SettleAsync(stored, cancellationToken) is { } obstacle)
            return obstacle;
        if (!(await stored.SettleAsync()).Is(out var report, out var refusal))
            return refusal;
        if (!report.AwaitsExecution() || await gathering.LacksApprovalsAsync(stored, cancellationToken))
            return report;
        if (report.Executor is not { } filer || await rights.CheckAsync(filer, report.Request, cancellationToken) is not { } denied)
            return await ExecuteAsync(stored, cancellationToken);

        if (report.Refusal?.ToRefusal() != denied)
            await stored.SaveAsync(report with { Refusal = Refused.Of(denied), Changed = time.GetUtcNow().NotBefore(report.Changed) });
        return denied;
    }

    public async Task<Answer<RequestReport>> WithdrawAsync(
        StoredRequest stored,
        SubmitRequest command,
        string why,
        CancellationToken cancellationToken
    )
    {
        if (!(await filing.FileAsync(stored, command, cancellationToken)).Is(out var report, out var refusal))
            return refusal;
        if (report.State != RequestState.Open)
            return report;
        var withdrawn = new Refusal(RefusalCode.WalletConflict, $"the request was withdrawn: {why}");
        return await stored.SaveAsync(RequestDecisions.Refuse(report, withdrawn, time.GetUtcNow()));
    }

    // An approval that was on its way when another change came first still counts for the removal.
    private static bool IsRefiledRemoval(StoredRequest stored) =>
        stored.Report?.RefiledAs is not null && stored.Request is ChangePolicyRequest { Removes: not [] };
}

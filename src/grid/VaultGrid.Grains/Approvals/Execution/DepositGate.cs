using VaultGrid.Grains.Custodies;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Approvals;

/// <summary>Every signature passes here. A key whose deposits are screened signs only what is known to spend cleared funds.</summary>
internal sealed class DepositGate(IGrainFactory grains, PolicyView policies, ApprovalScreen screen, IScreenedFunds funds)
{
    public async Task<Attempt> PassAsync(
        RequestDocument document,
        RequestReport report,
        ImmutableArray<GivenApproval> approvals,
        Func<Task<Attempt>> sign,
        CancellationToken cancellationToken
    )
    {
        var request = (SignRequest)document.Request;
        if (!(await policies.OfSignerAsync(grains, request, cancellationToken)).Is(out var policy, out _))
        {
            // The executor says best what is wrong with the key. Should it sign, the signature waits here for the policy.
            var made = await sign();
            if (made.Outcome.Refusal is not null)
                return made with { Signatures = [] };
            if (!(await policies.OfSignerAsync(grains, request, cancellationToken)).Is(out policy, out var unread))
                return new Attempt(unread, []);
            sign = () => Task.FromResult(made);
        }

        if (policy.Rules is not { DepositScreener: not null } rules)
            return await sign();

        var isWaived = await IsWaivedAsync(document, policy, approvals, cancellationToken);
        if (request.Subject is SigningSubject.Batch)
            return isWaived ? await sign() : new Attempt(Spending.Unjudged("nobody can tell what digests spend"), []);
        if (!SigningReader.Read(request.Subject, request.Path, report.Document.Span, rules.Book).Is(out var reading, out var refusal))
            return new Attempt(refusal, []);

        var spent = await funds.SpendAsync(new Spending(request, report, policy, reading, isWaived), sign, cancellationToken);
        return spent.Is(out var attempt, out refusal) ? attempt : new Attempt(refusal, []);
    }

    /// <summary>Why a filed request would not pass now. Nothing is signed, and nothing stays reserved.</summary>
    public async Task<Refusal?> TryAsync(RequestReport report, ImmutableArray<GivenApproval> approvals, CancellationToken cancellationToken)
    {
        var passed = new Refusal(RefusalCode.GridUnavailable, "it was only tried");
        var document = RequestDocument.Parse(report.Request.Span).Value;
        var tried = await PassAsync(document, report, approvals, () => Task.FromResult(new Attempt(passed, [])), cancellationToken);
        return tried.Outcome.Refusal == passed ? null : tried.Outcome.Refusal;
    }

    /// <summary>Starts the watchers of a key whose new policy has deposits screened.</summary>
    public Task FollowAsync(ChangePolicyRequest change, RequestReport done, CancellationToken cancellationToken) =>
        KeyPolicy.Parse(done.Document.Span).Is(out var policy, out _) && policy.Rules?.DepositScreener is not null
            ? funds.WatchAsync(change.Key, cancellationToken)
            : Task.CompletedTask;

    // Verified here, since a permit may ask the enclaves for fewer approvals than the quorum.
    private async Task<bool> IsWaivedAsync(
        RequestDocument document,
        KeyPolicy policy,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        if (document.Request.Policy == default || !ScreeningWaiver.IsIn(document.Request))
            return false;
        var gathered = new Gathered([], []);
        foreach (var approval in approvals)
        {
            if ((await screen.AddAsync(grains, document, gathered, approval, cancellationToken)).Is(out var more, out _))
                gathered = more;
        }

        return ApprovalCheck.WhoCounts(gathered.Admins, policy).Length >= policy.Quorum;
    }
}

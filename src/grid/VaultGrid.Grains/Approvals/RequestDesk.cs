using Orleans.Storage;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Where a silo takes requests. A grain keeps order among the commands on one; reading it, and a plain signature that is filed and done in
/// one call, need none.
/// </summary>
internal sealed class RequestDesk(
    IGrainFactory grains,
    RequestReader reader,
    RequestHandling handling,
    ChangeSpread spread,
    PolicyView policies,
    OwnCallAnswers ownCalls,
    IRequestPayments payments
)
{
    // Whoever files under an id waits for who is at it already, who may be signing without a grain.
    private readonly RequestLocks _locks = new();

    /// <summary>Files a request.</summary>
    public async Task<Answer<RequestReport>> SubmitAsync(RequestId request, SubmitRequest command, CancellationToken cancellationToken)
    {
        using var held = await _locks.TakeAsync(request, cancellationToken);
        return await grains.Request(request).SubmitAsync(command, cancellationToken);
    }

    /// <summary>Tells where a request stands.</summary>
    public async Task<Answer<RequestReport>> GetAsync(RequestId request, CancellationToken cancellationToken) =>
        await spread.AddAsync((await reader.OpenAsync(request, cancellationToken)).Get(), cancellationToken);

    /// <summary>Executes a request with the approvals that it has gathered.</summary>
    public async Task<Answer<RequestReport>> ExecuteAsync(RequestId request, CancellationToken cancellationToken) =>
        await CompletedAsync(request, await grains.Request(request).ExecuteAsync(cancellationToken), cancellationToken);

    /// <summary>Files, approves and executes.</summary>
    public async Task<Answer<RequestReport>> ExecuteApprovedAsync(
        RequestId request,
        ExecuteRequest command,
        CancellationToken cancellationToken
    )
    {
        var ownCall = command.Approvals.IsDefaultOrEmpty ? await ownCalls.ReadAsync(command.Submission, cancellationToken) : null;
        var answer = await CompletedAsync(
            request,
            await ExecuteLockedAsync(request, command, isOwnCall: ownCall is not null, cancellationToken),
            cancellationToken
        );
        return ownCall is null ? answer : ownCalls.Warn(answer, ownCall);
    }

    // Approvals that came with the call have woken no account.
    private async Task<Answer<RequestReport>> CompletedAsync(
        RequestId request,
        Answer<RequestReport> answer,
        CancellationToken cancellationToken
    )
    {
        if (answer.Facts is { IsLeftToWallet: true })
        {
            await payments.WakeAsync(request, cancellationToken);
            answer = await grains.Request(request).ExecuteAsync(cancellationToken);
        }

        return await spread.AddAsync(answer, cancellationToken);
    }

    private async Task<Answer<RequestReport>> ExecuteLockedAsync(
        RequestId request,
        ExecuteRequest command,
        bool isOwnCall,
        CancellationToken cancellationToken
    )
    {
        using var held = await _locks.TakeAsync(request, cancellationToken);
        try
        {
            // Looked for first, though nearly every id is new: a repetition is not signed again, nor are other bytes under a known id.
            // An own call needs the grain, which looks itself.
            var stored = isOwnCall ? null : await reader.OpenAsync(request, cancellationToken);
            if (stored is not null && await NeedsNoGrainAsync(stored, command.Submission, cancellationToken))
                return await handling.ExecuteApprovedAsync(stored, command, cancellationToken);
        }
        catch (InconsistentStateException)
        {
            // Filed at another silo meanwhile: what stands there counts.
        }

        return await grains.Request(request).ExecuteApprovedAsync(command, cancellationToken);
    }

    // True if the request is closed, or is a new signature that does no harm if another silo makes it too: it uses up no limit and takes
    // one session at most.
    private async ValueTask<bool> NeedsNoGrainAsync(StoredRequest stored, SubmitRequest command, CancellationToken cancellationToken)
    {
        if (stored.Report is { } filed)
            return filed.State != RequestState.Open;
        if (!stored.Parse(command).Is(out var document, out _) || document.Request is not SignRequest sign)
            return false;
        if (sign.IsOwnCall() || sign is { Clusters: not null, Subject: SigningSubject.Document })
            return false;
        return await policies.FindAsync(grains, sign, cancellationToken) is { Rules: null };
    }
}

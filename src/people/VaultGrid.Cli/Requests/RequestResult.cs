using VaultGrid.Cli.Files;
using VaultGrid.Cli.Pins;
using VaultGrid.Client;

namespace VaultGrid.Cli.Requests;

/// <summary>A request's status as a command's answer. With pins, members must confirm a new key or a change that is called done.</summary>
internal static class RequestResult
{
    // New shares are done once a quorum has them. The grid tells the other holders, and those that left, a moment later.
    private const int PausesForShares = 30;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    /// <summary>For the user's own copy of a request that was executed.</summary>
    public static Task<Report> ExecutedAsync(Invocation run, RequestFile file, RequestAnswer answer) =>
        ConfirmAsync(run, file.Request, answer, file.ForGrid.Document, isExecuted: true);

    /// <summary>For the user's own copy of a request that was filed, and that the grid may have had before.</summary>
    public static async Task<Report> SubmittedAsync(Invocation run, RequestFile file, RequestStatus status)
    {
        _ = SignatureVerifier.CheckAbout(file.Request, status).OrEnd();
        var signed = SignatureVerifier.HasSignature(status) ? await VerifyAsync(run, file, status).OrEnd() : null;
        return await ConfirmAsync(run, file.Request, new(status, signed), file.ForGrid.Document, isExecuted: false);
    }

    /// <summary>Verifies the signatures in a filed request's status against the user's own copy.</summary>
    public static Task<Outcome<VerifiedSignature>> VerifyAsync(Invocation run, RequestFile file, RequestStatus status) =>
        run.Signatures.VerifyFiledAsync(
            file.Request.Request.Id,
            file.Request.Hash,
            status with
            {
                Request = file.Request.Utf8,
                Document = file.ForGrid.Document,
            },
            run.Cancellation
        );

    /// <summary>For a request that the user named by its id, and perhaps by its hash. Its bytes come from the grid.</summary>
    public static async Task<Report> FiledAsync(Invocation run, RequestId id, Hash256? hash, RequestStatus status)
    {
        VerifiedSignature? signed = null;
        if (SignatureVerifier.HasSignature(status))
        {
            var verified = await run.Signatures.VerifyFiledAsync(id, hash, status, run.Cancellation);

            // Administrators may read their requests, but no public keys.
            if (verified.Refusal is { Code: RefusalCode.CallerRefused } refusal)
            {
                var report = StatusText.Report(run, status, null);
                ListedRequests.LeaveOut(run, status, report.Json, refusal);
                return report;
            }

            signed = verified.OrEnd();
        }

        var filed = SignatureVerifier.ReadFiled(id, hash, status);
        return filed.Refusal is not null && run.Verifier is null && hash is null
            ? StatusText.Report(run, status, signed)
            : await ConfirmAsync(run, filed.OrEnd(), new(status, signed), status.Document, isExecuted: false);
    }

    /// <summary>The same after an execution, which must bring all signatures, whatever state the grid names.</summary>
    public static async Task<Report> ExecutedAsync(Invocation run, RequestId id, Hash256? hash, RequestStatus status)
    {
        var filed = SignatureVerifier.ReadFiled(id, hash, status).OrEnd();
        var signed =
            SignatureVerifier.HasSignature(status) || await RequestAnswer.MustSignAsync(run, filed.Request)
                ? await run.Signatures.VerifyFiledAsync(id, hash, status with { State = "done" }, run.Cancellation).OrEnd()
                : null;

        // The grid can excuse any signer: it only has to name a deleted key, or a path that the policy never had.
        if (signed is { IsSignerVerified: false } && run.Verifier is not null)
            throw CommandEndedException.Unverified($"{signed.Unverified}; 'vaultgrid request status' shows the signature as it is");
        return await ConfirmAsync(run, filed, new(status, signed), status.Document, isExecuted: true);
    }

    // After an execution the exit code says 'done', whatever state the grid names.
    private static async Task<Report> ConfirmAsync(
        Invocation run,
        RequestDocument request,
        RequestAnswer answer,
        ReadOnlyMemory<byte>? document,
        bool isExecuted
    )
    {
        var (status, signed, isAtAnySite) = answer;
        if (isExecuted && request.Request is ChangePolicyRequest change)
            await Backups.RecoveryUpkeep.FollowAsync(run, change.Key);
        if (
            !(isExecuted || status.State == "done")
            || !GridVerifier.CanConfirm(request.Request)
            || run.VerifierOrWarn() is not { } verifier
        )
            return StatusText.Report(run, status, signed);
        var pauses =
            isExecuted && request.Request is RefreshKeyRequest or ReshareKeyRequest or RestoreSharedKeyRequest ? PausesForShares : 0;
        var confirmation = await AskAsync();
        while (confirmation is { Confirmed.Count: > 0, Unconfirmed.Count: > 0 } && pauses-- > 0)
        {
            await Task.Delay(Pause, run.Time, run.Cancellation);
            confirmation = await AskAsync();
        }

        return ConfirmationText.Add(
            run,
            StatusText.Report(run, status, signed, isUnconfirmed: confirmation.Unconfirmed.Count > 0),
            confirmation
        );

        // One site could hold back members' statements.
        Task<ChangeConfirmation> AskAsync() =>
            isAtAnySite ? run.Sites.AgreedAsync(AskSiteAsync, told => told.Confirmed.Count) : AskSiteAsync();

        Task<ChangeConfirmation> AskSiteAsync() =>
            verifier.ConfirmAsync(request, status with { Document = document }, run.Cancellation).OrEnd();
    }
}

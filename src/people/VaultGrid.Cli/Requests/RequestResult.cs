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
        var own = status with { Request = file.Request.Utf8, Document = file.ForGrid.Document };
        var signed = SignatureVerifier.HasSignature(status)
            ? await run.Signatures.VerifyFiledAsync(file.Request.Request.Id, own, run.Cancellation).OrEnd()
            : null;
        return await ConfirmAsync(run, file.Request, new(status, signed), file.ForGrid.Document, isExecuted: false);
    }

    /// <summary>For a filed request. Its bytes come from the grid, so only its hash shows that it is the one that was approved.</summary>
    public static async Task<Report> ReportAsync(Invocation run, RequestId id, RequestStatus status, bool isExecuted)
    {
        _ = RequestDocument.ParseAsked((status.Request ?? default).Span).Is(out var filed, out _);
        var signed = RequestAnswer.NeedsVerifying(isExecuted ? filed?.Request : null, status)
            ? await run.Signatures.VerifyFiledAsync(id, status, run.Cancellation).OrEnd()
            : null;
        if (filed is not null && (filed.Hash, filed.Request.Id, filed.Request.Action) == (status.Hash, id, status.Action))
            return await ConfirmAsync(run, filed, new(status, signed), status.Document, isExecuted);
        return run.Verifier is null
            ? StatusText.Report(run, status, signed)
            : throw CommandEndedException.Unverified($"the grid answered for another request than {id}");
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

using Orleans.Storage;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Keeps the journal of a request's last session, which is removed with the request. Nobody would find another, so those go at once.
/// </summary>
internal sealed partial class SessionJournals(IGrainFactory grains, ILogger<ApprovalRequestGrain> logger)
{
    /// <summary>Runs a command, then removes the journals that the row does not name.</summary>
    public async Task<Answer<RequestReport>> LeavingOneAsync(StoredRequest stored, Func<Task<Answer<RequestReport>>> execute)
    {
        if (stored.Report?.Session is { } before)
            stored.Sessions.Add(before);
        try
        {
            var answer = await execute();
            await ForgetUnnamedAsync(stored);
            return answer;
        }
        catch (InconsistentStateException)
        {
            // Another's record counts. After any other fault ours may be stored all the same.
            await ForgetUnnamedAsync(stored);
            throw;
        }
    }

    /// <summary>Writes the row and its session's journal side by side, so that they can share a commit.</summary>
    public Task SaveWithAsync(StoredRequest stored, RequestReport report, ImmutableArray<GivenApproval> approvals) =>
        report.Session is { } session
            ? Task.WhenAll(
                stored.SaveAsync(report, approvals),
                LogFailureAsync(stored, SessionRuns.KeepAsync(grains, session, CancellationToken.None))
            )
            : stored.SaveAsync(report, approvals);

    private async Task ForgetUnnamedAsync(StoredRequest stored)
    {
        foreach (var session in stored.Sessions)
        {
            if (session != stored.Report?.Session)
                await LogFailureAsync(stored, SessionRuns.ForgetAsync(grains, session, CancellationToken.None));
        }
    }

    // No answer fails for its journal: one that can't be written now is tried again when its grain ends.
    private async Task LogFailureAsync(StoredRequest stored, Task journal)
    {
        try
        {
            await journal;
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogJournalFailed(logger, stored.Id, exception.Message);
        }
    }

    [LoggerMessage(
        EventId = 4604,
        Level = LogLevel.Warning,
        Message = "A journal of request {Request} could not be written or removed: {Why}"
    )]
    private static partial void LogJournalFailed(ILogger logger, RequestId request, string why);
}

using Orleans.Storage;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Approvals;

/// <content>Journals of sessions. A request names its last, which is removed with it; nobody would ever find another, so those go at
/// once.</content>
internal sealed partial class RequestHandling
{
    private readonly List<Hash256> _sessions = [];

    private async Task<Answer<RequestReport>> LeavingOneJournalAsync(Func<Task<Answer<RequestReport>>> execute)
    {
        if (Report?.Session is { } before)
            _sessions.Add(before);
        try
        {
            var answer = await execute();
            await ForgetUnnamedAsync();
            return answer;
        }
        catch (InconsistentStateException)
        {
            // Another's record counts. After any other fault ours may be stored all the same.
            await ForgetUnnamedAsync();
            throw;
        }
    }

    private Attempt Noted(Attempt attempt)
    {
        if (attempt.Session is { } session)
            _sessions.Add(session);
        return attempt;
    }

    // Side by side, so that they can share a commit.
    private Task PersistWithSessionAsync(RequestReport report, ImmutableArray<GivenApproval> approvals) =>
        report.Session is { } session
            ? Task.WhenAll(
                PersistAsync(report, approvals),
                SparedAsync(SessionRuns.KeepAsync(desk.Grains, session, CancellationToken.None))
            )
            : PersistAsync(report, approvals);

    private async Task ForgetUnnamedAsync()
    {
        foreach (var session in _sessions)
        {
            if (session != Report?.Session)
                await SparedAsync(SessionRuns.ForgetAsync(desk.Grains, session, CancellationToken.None));
        }
    }

    // No answer fails for its journal: one that can't be written now is tried again when its grain ends.
    private async Task SparedAsync(Task journal)
    {
        try
        {
            await journal;
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogJournalFailed(desk.Logger, id, exception.Message);
        }
    }
}

using VaultGrid.Grains;

namespace VaultGrid.Silo.History;

/// <summary>
/// Removes the journals that gave no request its signature, once they are old: those of failed and cancelled sessions, and of audits. It
/// goes by the database alone, so it also finds what a silo left behind when it died. The other journals go with their requests.
/// </summary>
internal sealed partial class JournalRetention(
    IGrainFactory grains,
    IStoredJournals journals,
    TimeSpan keep,
    TimeProvider time,
    ILogger<JournalRetention> logger
) : BackgroundService
{
    // A silo that has just started has more urgent work.
    private static readonly TimeSpan FirstPause = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Pause = TimeSpan.FromDays(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (var pause = FirstPause; ; pause = Pause)
        {
            await Task.Delay(pause, time, stoppingToken);
            try
            {
                if (await RemoveAsync(time.GetUtcNow() - keep, stoppingToken) is > 0 and var removed)
                    LogRemoved(logger, removed, keep);
            }
            catch (Exception fault) when (!stoppingToken.IsCancellationRequested)
            {
                // A damaged row too: no silo is to end for a journal.
                LogFailed(logger, fault.Message);
            }
        }
    }

    /// <summary>Removes those of sessions that began before a moment. One that can't go now holds up no other.</summary>
    internal async Task<int> RemoveAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        var (removed, failure) = (0, default(string));
        foreach (var session in await journals.ListUnclaimedAsync(cancellationToken))
        {
            try
            {
                var journal = grains.GetGrain<ISigningSessionGrain>(session.ToString());
                if ((await journal.GetAsync(cancellationToken)).Value is not { } report || report.Started >= before)
                    continue;
                await journal.ForgetAsync(cancellationToken);
                removed++;
            }
            catch (Exception fault) when (!cancellationToken.IsCancellationRequested)
            {
                failure = $"session {session}: {fault.Message}";
            }
        }

        if (failure is not null)
            LogFailed(logger, failure);
        return removed;
    }

    [LoggerMessage(EventId = 5104, Level = LogLevel.Information, Message = "{Count} journals of sessions older than {Keep} were removed")]
    private static partial void LogRemoved(ILogger logger, int count, TimeSpan keep);

    [LoggerMessage(
        EventId = 5105,
        Level = LogLevel.Warning,
        Message = "Old journals could not be removed; it is tried again tomorrow ({Why})"
    )]
    private static partial void LogFailed(ILogger logger, string why);
}

using VaultGrid.Grains;
using VaultGrid.Relay;

namespace VaultGrid.Silo.History;

/// <summary>
/// Deletes the old journals of signing sessions that belong to no request: failed and cancelled sessions, and key audits. They are found
/// in the database, so those of a crashed silo are included. All other journals are deleted with their requests.
/// </summary>
internal sealed partial class JournalRetention(
    IGrainFactory grains,
    IStoredJournals journals,
    TimeSpan keep,
    TimeProvider time,
    ILogger<JournalRetention> logger
) : IJobSource
{
    // The first run is delayed, because a silo that has just started has more urgent work.
    public IEnumerable<PeriodicJob> Jobs =>
        [new("journal-retention", TimeSpan.FromDays(1), RunAsync) { FirstDelay = TimeSpan.FromMinutes(10) }];

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        var removed = await RemoveAsync(time.GetUtcNow() - keep, cancellationToken);
        if (removed > 0)
            LogRemoved(logger, removed, keep);
    }

    /// <summary>Deletes such journals of sessions that began before a time. A journal that can't be deleted is skipped.</summary>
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

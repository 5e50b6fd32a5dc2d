namespace VaultGrid.Exchange;

/// <summary>
/// Brings the grid's events to the <see cref="Inbox"/>. A page and its cursor are one commit, so a kill loses none. After a restore of the
/// grid's database, it has the open orders compared with the wallet, and begins again at the start of the feed if its cursor is lost.
/// </summary>
internal sealed partial class FeedReader(
    IVaultGrid grid,
    Database database,
    Inbox inbox,
    LedgerUpgrade upgrade,
    Withdrawals withdrawals,
    IOptions<ExchangeOptions> options,
    ILogger<FeedReader> logger
) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await FollowAsync(stoppingToken);
            }
            catch (EventFeedException refused) when (refused.Refusal.Code == RefusalCode.CursorUnknown)
            {
                LogRestored(logger);
                database.Commit(() => withdrawals.ForgetFeed() + database.Execute($"DELETE FROM feed"));
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The grid's database went back, so its feed is read again")]
    private static partial void LogRestored(ILogger logger);

    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        // With the accounts named, a missing right stops the program. Otherwise the cursor would move past their deposits.
        var query = new EventQuery
        {
            After = database.Query($"SELECT cursor FROM feed") is [[var cursor]] ? cursor : null,
            Types =
            [
                EventTypes.DepositFinal,
                EventTypes.DepositLost,
                EventTypes.DepositFrozen,
                EventTypes.DepositUnfrozen,
                "payment",
                EventTypes.AlarmRaised,
            ],
            Account = string.Join(',', options.Value.BookedAccounts()),
        };
        await upgrade.RenameEntriesAsync(query, cancellationToken);
        await foreach (var page in grid.Events.FollowPagesAsync(query, cancellationToken))
        {
            database.Commit(() =>
            {
                foreach (var news in page.Items)
                {
                    if (news.Data.Alarm?.Kind == "database")
                        withdrawals.ForgetFeed();
                    if (news.Data.Payment is { } payment)
                        withdrawals.Saw(payment);
                    if (news.Data.Deposit is not null || PaymentEnd.Of(news) is not null)
                        inbox.Add(news);
                }

                return database.Execute($"INSERT OR REPLACE INTO feed VALUES (1, {page.Next})");
            });
        }
    }
}

namespace VaultGrid.Exchange;

/// <summary>
/// Feeds the ledger from the grid's events. A page's entries and its cursor are one commit, so a kill loses none. No entry has an event's
/// id, so nothing is booked twice when a restore of the grid's database has the feed read again, or things told again.
/// </summary>
internal sealed partial class Bookkeeper(
    IVaultGrid grid,
    Database database,
    Ledger ledger,
    LedgerUpgrade upgrade,
    Withdrawals withdrawals,
    IOptions<ExchangeOptions> options,
    ILogger<Bookkeeper> logger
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
            Types = ["deposit", "payment"],
            Account = string.Join(',', options.Value.BookedAccounts()),
        };
        await upgrade.RenameEntriesAsync(query, cancellationToken);
        await foreach (var page in grid.Events.FollowPagesAsync(query, cancellationToken))
        {
            database.Commit(() =>
            {
                foreach (var news in page.Items)
                    Book(news);
                return database.Execute($"INSERT OR REPLACE INTO feed VALUES (1, {page.Next})");
            });
        }
    }

    private void Book(GridEvent news)
    {
        if (options.Value.BooksOf(news.Account) is not { } account)
            return;
        if (news.Data.Deposit is { } deposit)
            BookDeposit(news.Type, account, deposit);
        if (news.Data.Payment is { } payment)
            withdrawals.Saw(payment);
        if (PaymentEnd.Of(news) is { } end)
            BookEnd(account, end);
    }

    // What is only seen is never credited: its block can still be replaced.
    private void BookDeposit(string type, string account, DepositStatus deposit)
    {
        if (type == EventTypes.DepositFinal)
            ledger.Book($"deposit {deposit.Id}", deposit.Reference ?? Ledger.House, account, deposit.Asset, Amount.Of(deposit.Amount));
        if (type == EventTypes.DepositLost && deposit.WasFinal is true)
            ledger.Reverse($"deposit {deposit.Id}", $"lost {deposit.Id}");
    }

    // The house pays all fees, and what operators send elsewhere. A sweep only moves money between the exchange's addresses.
    private void BookEnd(string account, PaymentEnd end)
    {
        var payment = end.Payment;
        if (end.FeeId is { } fee)
            DebitHouse(fee, payment.Coin, end.Fee!);
        if (withdrawals.Of(payment) is { } withdrawal)
            withdrawals.Settle(withdrawal, end);
        else if (end.Type == EventTypes.PaymentFinal && payment.Sweep is null)
            DebitHouse($"payment {end.Id}", payment.Asset, payment.Amount);

        void DebitHouse(string id, string asset, string amount)
        {
            upgrade.Recognise(id, account, asset, -Amount.Of(amount));
            if (end.IsLost)
                ledger.Reverse(id, $"lost {id}");
            else
                ledger.Book(id, Ledger.House, account, asset, -Amount.Of(amount));
        }
    }
}

namespace VaultGrid.Exchange;

/// <summary>
/// Feeds the ledger from the grid's events. A page's entries and its cursor are one commit, so a kill loses none and books none twice.
/// A cursor that the grid doesn't know, as after a restore of its database, stops the program: somebody has to compare the books.
/// </summary>
internal sealed class Bookkeeper(
    IVaultGrid grid,
    Database database,
    Ledger ledger,
    Withdrawals withdrawals,
    IOptions<ExchangeOptions> options
) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var after = database.Query($"SELECT cursor FROM feed") is [[var cursor]] ? cursor : null;

        // With the accounts named, a missing right stops the program. Otherwise the cursor would move past their deposits.
        var query = new EventQuery
        {
            After = after,
            Types = ["deposit", "payment"],
            Account = string.Join(',', options.Value.BookedAccounts()),
        };
        await foreach (var page in grid.Events.FollowPagesAsync(query, stoppingToken))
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
            BookPayment(news, account, payment);
    }

    // What is only seen is never credited: its block can still be replaced.
    private void BookDeposit(string type, string account, DepositStatus deposit)
    {
        var (holder, amount) = (deposit.Reference ?? Ledger.House, Amount.Of(deposit.Amount));
        if (type == EventTypes.DepositFinal)
            ledger.Book($"deposit {deposit.Id}", holder, account, deposit.Asset, amount);
        if (type == EventTypes.DepositLost && deposit.WasFinal is true)
            ledger.Book($"lost {deposit.Id}", holder, account, deposit.Asset, -amount);
    }

    private void BookPayment(GridEvent news, string account, PaymentStatus payment)
    {
        var withdrawal =
            withdrawals.Find(payment.Id) is { } found && (found.Id, found.Account) == (payment.Id, payment.Account) ? found : null;
        if (news.Type == EventTypes.PaymentLost && payment.LostEnds is [.., var lost])
        {
            BookHouse(lost.State, lost.Fee, isReversal: true);
            return;
        }

        if (!PaymentStates.IsEnd(payment.State))
            return;
        BookHouse(payment.State, payment.Fee, isReversal: false);

        // A try that was dropped says nothing about the batch that the withdrawal has joined since.
        if (withdrawal is not null && (payment.IdIsFree is not true || payment.Batch == withdrawal.Batch))
            withdrawals.Settle(withdrawal, EndOf(payment), payment.Detail ?? payment.Hash, news.Id);

        // The house pays all fees, and what operators send elsewhere. A sweep only moves money between the exchange's addresses.
        void BookHouse(string state, string? fee, bool isReversal)
        {
            if (fee is not null)
                ledger.Book($"fee {news.Id}", Ledger.House, account, payment.Coin, isReversal ? Amount.Of(fee) : -Amount.Of(fee));
            var amount = Amount.Of(payment.Amount);
            if (state == PaymentStates.Final && withdrawal is null && payment.Sweep is null)
                ledger.Book($"payment {news.Id}", Ledger.House, account, payment.Asset, isReversal ? amount : -amount);
        }
    }

    // Money goes back only where the payment can't have paid, and never will under this id.
    private static string EndOf(PaymentStatus payment) =>
        payment switch
        {
            { State: PaymentStates.Final } => Withdrawal.Paid,
            { IdIsFree: true } => Withdrawal.Queued,
            { State: PaymentStates.Cancelled } or { State: PaymentStates.Reverted, Moves: null } => Withdrawal.Refunded,
            { State: PaymentStates.Dropped, Hash: null } => Withdrawal.Refunded,
            _ => Withdrawal.Review,
        };
}

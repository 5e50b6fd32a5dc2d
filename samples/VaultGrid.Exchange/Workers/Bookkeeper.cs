namespace VaultGrid.Exchange;

/// <summary>
/// Books the events of the <see cref="Inbox"/>, and those that change what a customer has only once the <see cref="OwnNodes"/> agree. No
/// entry has an event's id, so nothing is booked twice when a restore of the grid's database has things told again.
/// </summary>
internal sealed class Bookkeeper(
    Database database,
    Inbox inbox,
    Ledger ledger,
    Freezes freezes,
    LedgerUpgrade upgrade,
    OwnNodes nodes,
    Withdrawals withdrawals,
    IOptions<ExchangeOptions> options
) : BackgroundService
{
    // In rounds of a quarter second. A node that was on a fork, or settings that lacked a token, can be mended.
    private static readonly (VerdictKind? Verdict, int Rounds)[] Turns =
    [
        (VerdictKind.Contradicted, 1200),
        (VerdictKind.Unprovable, 1200),
        (VerdictKind.Pending, 8),
        (null, 1),
    ];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(250));
        for (var round = 0L; await timer.WaitForNextTickAsync(stoppingToken); round++)
        {
            foreach (var news in Turns.Where(turn => round % turn.Rounds == 0).SelectMany(turn => inbox.With(turn.Verdict)))
                await BookAsync(news, stoppingToken);
        }
    }

    private async Task BookAsync(GridEvent news, CancellationToken cancellationToken)
    {
        var account = options.Value.BooksOf(news.Account);
        var verdict = account is null ? null : await CheckAsync(account, news, cancellationToken);
        if (verdict is { Kind: not VerdictKind.Confirmed })
        {
            inbox.Keep(news, verdict);
            return;
        }

        database.Commit(() =>
        {
            if (account is not null && news.Data.Deposit is { } deposit)
                BookDeposit(news, account, deposit, verdict);
            else if (account is not null && PaymentEnd.Of(news) is { } end)
                BookEnd(account, end, verdict);
            return inbox.Remove(news);
        });
    }

    // A loss needs no check: it gives a customer nothing. Nor does what is booked already.
    private async Task<Verdict?> CheckAsync(string account, GridEvent news, CancellationToken cancellationToken)
    {
        if (news is { Type: EventTypes.DepositFinal, Data.Deposit: { Reference: not null } deposit })
            return ledger.Has($"deposit {deposit.Id}") ? null : await nodes.CheckAsync(account, deposit, cancellationToken);
        if (PaymentEnd.Of(news) is not { IsLost: false } end || withdrawals.Of(end.Payment) is not { } withdrawal)
            return null;
        return end.Means() == Withdrawal.Review || end.Means() == withdrawal.State
            ? null
            : await nodes.CheckAsync(withdrawal, end, cancellationToken);
    }

    // What is only seen is never credited: its block can still be replaced.
    private void BookDeposit(GridEvent news, string account, DepositStatus deposit, Verdict? verdict)
    {
        nodes.Count(deposit.Id, verdict);
        if (news.Type == EventTypes.DepositFinal)
            ledger.Book($"deposit {deposit.Id}", deposit.Reference ?? Ledger.House, account, deposit.Asset, Amount.Of(deposit.Amount));
        if (news.Type == EventTypes.DepositLost && deposit.WasFinal is true)
        {
            ledger.Reverse($"deposit {deposit.Id}", $"lost {deposit.Id}");
            nodes.Uncount(deposit.Id);
        }

        freezes.Follow(news, account, deposit);
    }

    // The house pays all fees, and what operators send elsewhere. A sweep only moves money between the exchange's addresses.
    private void BookEnd(string account, PaymentEnd end, Verdict? verdict)
    {
        var payment = end.Payment;
        nodes.Count(end.Id, verdict);
        if (end.IsLost)
            nodes.Uncount(end.Id);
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

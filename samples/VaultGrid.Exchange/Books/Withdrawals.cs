namespace VaultGrid.Exchange;

/// <summary>
/// Withdrawals, as an outbox: one is stored with its debit before the grid hears of it. Its id is its payment's id, which the grid pays
/// once, so the order can be repeated after any failure.
/// </summary>
internal sealed class Withdrawals(Database database, Ledger ledger)
{
    public Withdrawal? Find(string id) => Rows($"SELECT * FROM withdrawal WHERE id = {id}").SingleOrDefault();

    public List<Withdrawal> Due() => Rows($"SELECT * FROM withdrawal WHERE state = {Withdrawal.Due} ORDER BY rowid");

    /// <summary>Gives the withdrawal that has this id by now, or null where the customer's balance is too low.</summary>
    public Withdrawal? Add(Withdrawal asked) =>
        database.Commit(() =>
        {
            if (Find(asked.Id) is { } known)
                return known;
            var (id, customer, account, asset, amount, to, state) = asked;
            if ((ledger.BalanceOf(customer, account, asset) + -Amount.Of(amount)).IsNegative)
                return null;
            ledger.Book($"withdrawal {id}", customer, account, asset, -Amount.Of(amount));
            database.Execute(
                $"INSERT INTO withdrawal VALUES ({id}, {customer}, {account}, {asset}, {amount}, {to}, {state}, NULL, NULL, NULL)"
            );
            return asked;
        });

    /// <summary>Puts an account's queued withdrawals into a batch, and gives their number.</summary>
    public int Gather(string account, string batch) =>
        database.Execute(
            $"""
            UPDATE withdrawal SET state = {Withdrawal.Due}, batch = {batch}
            WHERE id IN (SELECT id FROM withdrawal WHERE account = {account} AND state = {Withdrawal.Queued} ORDER BY rowid LIMIT 1000)
            """
        );

    /// <summary>Records the grid's answer to an order, unless an event has told more meanwhile.</summary>
    public void Answered(IEnumerable<Withdrawal> ordered, string state, string? request, string? detail) =>
        database.Commit(() =>
            ordered.Sum(one =>
                database.Execute(
                    $"""
                    UPDATE withdrawal SET state = {state}, request = {request}, detail = {detail}
                    WHERE id = {one.Id} AND state = {Withdrawal.Due} AND batch IS {one.Batch}
                    """
                )
            )
        );

    /// <summary>Records what an event says of its payment. To be called within a commit.</summary>
    public void Settle(Withdrawal withdrawal, string state, string? detail, string eventId)
    {
        // After a reorganisation below 'final', a payment that was refunded can be paid after all.
        var (id, customer, account, asset, amount, _, before) = withdrawal;
        if (state == Withdrawal.Refunded != (before == Withdrawal.Refunded))
            ledger.Book(
                $"refund {eventId}",
                customer,
                account,
                asset,
                state == Withdrawal.Refunded ? Amount.Of(amount) : -Amount.Of(amount)
            );
        database.Execute($"UPDATE withdrawal SET state = {state}, detail = {detail} WHERE id = {id}");
    }

    private static string? OrNull(string text) => text.Length == 0 ? null : text;

    private List<Withdrawal> Rows(FormattableString query) =>
        database
            .Query(query)
            .ConvertAll(row => new Withdrawal(row[0], row[1], row[2], row[3], row[4], row[5], row[6])
            {
                Batch = OrNull(row[7]),
                Request = OrNull(row[8]),
                Detail = OrNull(row[9]),
            });
}

internal sealed record Withdrawal(string Id, string Customer, string Account, string Asset, string Amount, string To, string State)
{
    /// <summary>It waits for the next batch.</summary>
    public const string Queued = "queued";

    /// <summary>It is to be ordered, alone or in its batch.</summary>
    public const string Due = "due";

    /// <summary>The grid has it.</summary>
    public const string Ordered = "ordered";

    public const string Paid = "paid";

    public const string Refunded = "refunded";

    /// <summary>Some or all of it may have been paid. It stays debited until a person has looked.</summary>
    public const string Review = "review";

    public string? Batch { get; init; }

    /// <summary>The request that administrators approve for its batch.</summary>
    public string? Request { get; init; }

    public string? Detail { get; init; }
}

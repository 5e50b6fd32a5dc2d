using System.Globalization;

namespace VaultGrid.Exchange;

/// <summary>
/// Withdrawals, as an outbox: one is stored with its debit before the grid hears of it. Its id is its payment's id, which the grid pays
/// once, so the order can be repeated after any failure.
/// </summary>
internal sealed class Withdrawals(Database database, Ledger ledger)
{
    private const string Lost = "lost";

    // Of the ends that a payment was said to have, the first of these counts. So no refund follows a payment that stands.
    private static readonly string[] Ends = [Withdrawal.Paid, Withdrawal.Review, Withdrawal.Refunded];

    public static string NewBatchId() => $"batch-{Guid.CreateVersion7():N}";

    public Withdrawal? Find(string id) => Rows($"SELECT * FROM withdrawal WHERE id = {id}").SingleOrDefault();

    /// <summary>The withdrawal that a payment pays, if any.</summary>
    public Withdrawal? Of(PaymentStatus payment) =>
        Find(payment.Id) is { } found && (found.Id, found.Payer) == (payment.Id, payment.Account) ? found : null;

    public List<Withdrawal> Due() => Rows($"SELECT * FROM withdrawal WHERE state = {Withdrawal.Due} ORDER BY rowid");

    /// <summary>Those that were ordered, and that the feed doesn't show to be under way.</summary>
    public List<Withdrawal> NotInFeed() => Rows($"SELECT * FROM withdrawal WHERE state = {Withdrawal.Ordered} AND NOT in_feed");

    public bool IsCovered(Withdrawal asked) =>
        !(ledger.BalanceOf(asked.Customer, asked.Account, asked.Asset) + -Amount.Of(asked.Amount)).IsNegative;

    /// <summary>Gives the withdrawal that has this id by now, or null where the customer's balance is too low.</summary>
    public Withdrawal? Add(Withdrawal asked) =>
        database.Commit(() =>
        {
            if (Find(asked.Id) is { } known)
                return known;
            if (!IsCovered(asked))
                return null;
            var (id, customer, account, asset, amount, to) = asked;
            ledger.Book($"withdrawal {id}", customer, account, asset, -Amount.Of(amount));
            database.Execute(
                $"""
                INSERT INTO withdrawal (id, customer, account, asset, amount, payee, state, payer)
                VALUES ({id}, {customer}, {account}, {asset}, {amount}, {to}, {asked.State}, {asked.Payer})
                """
            );
            return asked;
        });

    /// <summary>Puts an account's queued withdrawals into a batch, and gives their number.</summary>
    public int Gather(string account, string batch) =>
        database.Execute(
            $"""
            UPDATE withdrawal SET state = {Withdrawal.Due}, batch = {batch}, in_feed = 0
            WHERE id IN (SELECT id FROM withdrawal WHERE account = {account} AND state = {Withdrawal.Queued} ORDER BY rowid LIMIT 1000)
            """
        );

    /// <summary>Records what the grid has answered, unless an event has ended a withdrawal meanwhile.</summary>
    public void Answered(IEnumerable<Withdrawal> changed) =>
        database.Commit(() =>
            changed.Sum(one =>
                database.Execute(
                    $"""
                    UPDATE withdrawal SET state = {one.State}, batch = {one.Batch}, request = {one.Request}, detail = {one.Detail},
                        nonce = {one.Nonce}, coins = {(one.Coins is null ? null : string.Join(' ', one.Coins))}
                    WHERE id = {one.Id} AND state IN ({Withdrawal.Due}, {Withdrawal.Ordered})
                    """
                )
            )
        );

    /// <summary>Notes whether an event shows a withdrawal under way: signed, or waiting in its batch, with no more to do for us.</summary>
    public void Saw(PaymentStatus payment)
    {
        if (Of(payment) is not { } withdrawal)
            return;
        var isUnderWay =
            payment.State == PaymentStates.Unsigned
                ? payment.Batch is not null && payment.Batch == withdrawal.Batch
                : payment.IdIsFree is not true;
        database.Execute($"UPDATE withdrawal SET in_feed = {isUnderWay} WHERE id = {withdrawal.Id}");
    }

    /// <summary>The grid may have forgotten any order that has not ended.</summary>
    public int ForgetFeed() => database.Execute($"UPDATE withdrawal SET in_feed = 0 WHERE in_feed");

    /// <summary>Records an end of its payment or the loss of one, once and in any order. To be called within a commit.</summary>
    public void Settle(Withdrawal withdrawal, PaymentEnd end)
    {
        var (id, customer, account, asset, amount, _) = withdrawal;
        var changes = database.Execute(
            $"""
            INSERT INTO ending VALUES ({id}, {end.Id}, {(end.IsLost ? Lost : end.Means())})
            ON CONFLICT DO UPDATE SET state = {Lost} WHERE {end.IsLost} AND state != {Lost}
            """
        );
        var standing = database.Query($"SELECT state FROM ending WHERE withdrawal = {id}").ConvertAll(row => row[0]);
        var state = Ends.FirstOrDefault(standing.Contains, Withdrawal.Ordered);
        if (changes == 0 || state == withdrawal.State)
            return;
        if (state == Withdrawal.Refunded)
            ledger.Book($"refund {end.Id} {end.IsLost}", customer, account, asset, Amount.Of(amount));
        if (withdrawal.State == Withdrawal.Refunded)
            ledger.Book($"refund undone {end.Id} {end.IsLost}", customer, account, asset, -Amount.Of(amount));
        database.Execute($"UPDATE withdrawal SET state = {state}, detail = {end.Payment.Detail ?? end.Payment.Hash} WHERE id = {id}");
    }

    private static string? OrNull(string text) => text.Length == 0 ? null : text;

    private List<Withdrawal> Rows(FormattableString query) =>
        database
            .Query(query)
            .ConvertAll(row => new Withdrawal(row[0], row[1], row[2], row[3], row[4], row[5])
            {
                State = row[6],
                Batch = OrNull(row[7]),
                Request = OrNull(row[8]),
                Detail = OrNull(row[9]),
                Payer = row[10],
                Nonce = OrNull(row[11]) is { } nonce ? long.Parse(nonce, CultureInfo.InvariantCulture) : null,
                Coins = OrNull(row[12])?.Split(' '),
            });
}

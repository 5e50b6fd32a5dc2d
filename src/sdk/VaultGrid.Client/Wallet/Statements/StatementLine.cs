namespace VaultGrid.Client;

/// <summary>A line of a statement. Amounts are decimal texts in whole units, and negative where a line takes an earlier one back.</summary>
internal sealed record StatementLine(string Account, string Chain, string State, string Asset, string? Contract, string Amount)
{
    private const string Lost = "lost";

    public string? Id { get; init; }

    public DateTimeOffset? Ordered { get; init; }

    /// <summary>When the wallet recorded the line; null while its payment is under way. A line never changes afterwards.</summary>
    public DateTimeOffset? Booked { get; init; }

    /// <summary>From when on reconciliations count it, where that is earlier.</summary>
    public DateTimeOffset? Counted { get; init; }

    public string? To { get; init; }

    public string? Payee { get; init; }

    public string Paid { get; init; } = "0";

    public string Fee { get; init; } = "0";

    public string Received { get; init; } = "0";

    public string? Coin { get; init; }

    public long? Block { get; init; }

    public string? Hash { get; init; }

    public string? Caller { get; init; }

    public string? Purpose { get; init; }

    public string? ApprovedBy { get; init; }

    public LinePrice? Price { get; init; }

    public bool IsReversal => State == Lost;

    /// <summary>
    /// A payment's lines, newest first: its own, and one for each token that its transaction moved besides. One whose id is free has none:
    /// nothing was signed, and the next order replaces it.
    /// </summary>
    /// <param name="payment">The payment.</param>
    /// <param name="staysInAccount">True for a payee of its transaction that is an address of the account.</param>
    public static List<StatementLine> Of(PaymentStatus payment, Predicate<string> staysInAccount)
    {
        if (payment.IdIsFree is true)
            return [];
        List<StatementLine> lines = [.. OfEnd(payment, PaymentStates.IsEnd(payment.State) ? payment.Changed : null, staysInAccount)];
        foreach (var lost in (payment.LostEnds ?? []).Reverse())
        {
            var then = payment with { State = lost.State, Hash = lost.Hash, Block = lost.Block, Fee = lost.Fee, Moves = lost.Moves };
            var booked = OfEnd(then, lost.Ended, staysInAccount).ToList();
            lines.AddRange([.. booked.Select(line => line.Reversed(lost.Lost)), .. booked]);
        }

        return lines;
    }

    /// <summary>The lines of a deposit or of an internal transfer, newest first. One that has never been final has none.</summary>
    /// <param name="deposit">It.</param>
    /// <param name="usualState">Not <c>final</c>, which programs take for a payment that was paid.</param>
    public static List<StatementLine> Of(DepositStatus deposit, string usualState)
    {
        if (deposit.Finalised is not { } credited)
            return [];
        var isScreened = deposit.State is DepositStates.Held or DepositStates.Returned or DepositStates.Blocked or DepositStates.Frozen;
        var line = new StatementLine(
            deposit.Account,
            deposit.Chain,
            isScreened ? deposit.State : usualState,
            deposit.Asset,
            deposit.Contract,
            deposit.Amount
        )
        {
            Id = deposit.Id,
            Ordered = deposit.Seen,
            Booked = credited,
            Counted = deposit.Seen,
            To = deposit.Address,
            Payee = deposit.Reference,
            Received = deposit.Amount,
            Block = deposit.Block,
            Hash = deposit.Hash,
        };
        return deposit.State == DepositStates.Lost ? [line.Reversed(deposit.Changed), line] : [line];
    }

    private static IEnumerable<StatementLine> OfEnd(PaymentStatus payment, DateTimeOffset? booked, Predicate<string> staysInAccount)
    {
        var line = new StatementLine(payment.Account, payment.Chain, payment.State, payment.Asset, payment.Contract, payment.Amount)
        {
            Id = payment.Id,
            Ordered = payment.Ordered,
            Booked = booked,
            To = payment.To,
            Coin = payment.Coin,
            Block = payment.Block?.Number,
            Hash = payment.Hash,
            Caller = payment.Caller,
            Purpose = payment.Purpose,
            ApprovedBy = payment.ApprovedBy is { } admins ? string.Join(' ', admins.Select(NamedAdmin.Short)) : null,
        };
        yield return line with
        {
            Payee = payment.Payee,
            Paid = payment.State == PaymentStates.Final && !staysInAccount(payment.To) ? payment.Amount : "0",
            Fee = booked is null ? "0" : payment.Fee ?? "0",
        };
        foreach (var move in booked is null ? [] : payment.Moves ?? [])
        {
            yield return line with
            {
                To = move.Party,
                Asset = move.Asset,
                Contract = move.Contract,
                Amount = move.Amount,
                Paid = move.Incoming || staysInAccount(move.Party) ? "0" : move.Amount,
                Received = move.Incoming ? move.Amount : "0",
            };
        }
    }

    private static string Negative(string amount) => amount == "0" ? amount : $"-{amount}";

    private StatementLine Reversed(DateTimeOffset lost) =>
        this with
        {
            State = Lost,
            Booked = lost,
            Counted = null,
            Paid = Negative(Paid),
            Fee = Negative(Fee),
            Received = Negative(Received),
        };
}

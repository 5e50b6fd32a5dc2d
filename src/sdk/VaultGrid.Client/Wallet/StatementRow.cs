namespace VaultGrid.Client;

/// <summary>A line of a statement: a payment, or tokens that its transaction moved besides.</summary>
/// <param name="Payment">The payment as it stood then.</param>
/// <param name="Booked">When the wallet recorded the line; null while the payment is under way. A line never changes afterwards.</param>
/// <param name="Move">The tokens, unless it is the payment's own line.</param>
/// <param name="Reverses">True where it takes back an earlier line, whose block the chain has lost.</param>
internal sealed record StatementRow(PaymentStatus Payment, DateTimeOffset? Booked, PaymentMove? Move, bool Reverses)
{
    public string State => Reverses ? "lost" : Payment.State;

    public string Paid =>
        Move switch
        {
            null => Payment.State == PaymentStates.Final && !StaysInAccount ? Payment.Amount : "0",
            _ => Move.Incoming ? "0" : Move.Amount,
        };

    public string Received => Move is { Incoming: true } ? Move.Amount : "0";

    public string Fee => Move is null && Booked is not null ? Payment.Fee ?? "0" : "0";

    private bool StaysInAccount => Payment.Sweep is not null && ChainFamilies.Of(Payment.Chain).Value.SweepsWithinAccount;

    /// <summary>
    /// A payment's lines, newest first. One whose id is free has none: nothing was signed, and the next order replaces it.
    /// </summary>
    public static IEnumerable<StatementRow> Of(PaymentStatus payment)
    {
        if (payment.IdIsFree is true)
            return [];
        var rows = PaymentStates.IsEnd(payment.State)
            ? Of(payment, payment.Changed, reverses: false)
            : [new(payment, null, null, Reverses: false)];
        foreach (var lost in (payment.LostEnds ?? []).Reverse())
        {
            var then = payment with { State = lost.State, Hash = lost.Hash, Block = lost.Block, Fee = lost.Fee, Moves = lost.Moves };
            rows = rows.Concat(Of(then, lost.Lost, reverses: true)).Concat(Of(then, lost.Ended, reverses: false));
        }

        return rows;
    }

    private static IEnumerable<StatementRow> Of(PaymentStatus payment, DateTimeOffset booked, bool reverses) =>
        (payment.Moves ?? []).Prepend(null).Select(move => new StatementRow(payment, booked, move, reverses));
}

namespace VaultGrid.Exchange;

/// <summary>
/// The end of a payment, or the loss of its final block. After a restore the grid tells an end again under another event id, so its ids
/// here are made of what the chain has.
/// </summary>
/// <param name="Payment">The payment, as the event has it.</param>
/// <param name="Type">The type of the event that tells this end.</param>
/// <param name="Hash">Its transaction, if it ended in a block.</param>
/// <param name="Block">That block.</param>
/// <param name="Fee">What the chain took.</param>
/// <param name="IsLost">True where the end is taken back.</param>
internal sealed record PaymentEnd(PaymentStatus Payment, string Type, string? Hash, PaymentBlock? Block, string? Fee, bool IsLost)
{
    public string Id => $"{Payment.Account} {Payment.Id} {Type} {Place}";

    /// <summary>Null without a fee. A Bitcoin batch has one for all its payouts.</summary>
    public string? FeeId => Fee is null or "0" ? null : $"fee {Hash} {Place}";

    // A block that was taken for lost can be final again.
    private string Place =>
        $"{Block?.Number} {Block?.Hash} {Payment.LostEnds?.SkipLast(IsLost ? 1 : 0).Count(lost => lost.Block == Block) ?? 0}";

    /// <summary>Null for other events. An id that is free again has not ended: it is ordered anew.</summary>
    public static PaymentEnd? Of(GridEvent news) =>
        news.Data.Payment switch
        {
            { LostEnds: [.., var lost] } payment when news.Type == EventTypes.PaymentLost => new(
                payment,
                $"payment.{lost.State}",
                lost.Hash,
                lost.Block,
                lost.Fee,
                IsLost: true
            ),
            { IdIsFree: not true } payment when PaymentStates.IsEnd(payment.State) => new(
                payment,
                news.Type,
                payment.Hash,
                payment.Block,
                payment.Fee,
                IsLost: false
            ),
            _ => null,
        };

    /// <summary>The state of its withdrawal. Money goes back only where nothing was paid, and never will be under this id.</summary>
    public string Means() =>
        Type switch
        {
            EventTypes.PaymentFinal => Withdrawal.Paid,
            EventTypes.PaymentCancelled => Withdrawal.Refunded,
            EventTypes.PaymentReverted when Payment.Moves is null => Withdrawal.Refunded,
            EventTypes.PaymentDropped when Hash is null => Withdrawal.Refunded,
            _ => Withdrawal.Review,
        };
}

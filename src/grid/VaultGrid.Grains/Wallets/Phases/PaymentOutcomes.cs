namespace VaultGrid.Grains.Wallets;

/// <summary>How a payment ended, in the terms of events and ledger entries. Pure.</summary>
internal static class PaymentOutcomes
{
    /// <summary>The name of a payment's outcome in event types and audit log actions.</summary>
    public static string Name(this PaymentFate fate) =>
        fate switch
        {
            PaymentFate.Freed => "freed",
            PaymentFate.Dropped => "dropped",
            PaymentFate.Abandoned => "abandoned",
            _ => "sent",
        };

    /// <summary>
    /// Classifies a dropped payment: its id is reusable, it was abandoned with an unknown outcome, or it was simply dropped.
    /// </summary>
    public static PaymentFate DropKind(this Payment payment) =>
        payment switch
        {
            { FreesId: true } => PaymentFate.Freed,
            { IsAbandoned: true } => PaymentFate.Abandoned,
            _ => PaymentFate.Dropped,
        };

    /// <summary>True for a dropped payment that a caller ordered, and may now refund. Nonce gap fillers have no caller.</summary>
    public static bool IsDroppedOrder(this Payment payment) => payment is { State: PaymentState.Dropped, Order: not null };

    /// <summary>
    /// A counter that rises each time the payment becomes final or loses its final block, so the later of two copies is known.
    /// </summary>
    public static int FinalityChangeCount(this Payment payment) =>
        (2 * payment.LostEnds.Length) + (payment.HasEnded() && payment.Receipt is not null ? 1 : 0);
}

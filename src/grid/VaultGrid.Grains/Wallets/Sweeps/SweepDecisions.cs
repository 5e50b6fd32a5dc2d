using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Wallets;

/// <summary>How a sweep moves. Pure.</summary>
internal static class SweepDecisions
{
    private const int IdBytes = 12;

    // Other top-ups wait for one that is not signed: a sweeper that dies halfway holds them up this long.
    private static readonly TimeSpan Life = TimeSpan.FromMinutes(10);

    /// <summary>The same deposits make the same id, until a sweep of them has failed.</summary>
    public static string IdOf(IEnumerable<string> deposits, Sweep? last)
    {
        var named = new WireWriter().Text(last?.Id ?? "").List([.. deposits], (writer, id) => writer.Text(id));
        return $"sweep-{Convert.ToHexStringLower(Hash256.Of("sweep", named.ToArray()).AsSpan()[..IdBytes])}";
    }

    /// <summary>A sweep as its payments show it; null where it has no transfer and nothing to wait for.</summary>
    public static Sweep? After(this Sweep sweep, Payment? topUp, Payment? transfer) =>
        (topUp, transfer) switch
        {
            (_, { } moved) when HasLeft(moved) => sweep with { State = SweepState.Final, Detail = moved.Detail },
            (_, { Screening.State: ScreeningState.Refused }) => sweep.Held($"its transfer was {transfer.Detail}", topUp),
            ({ Screening.State: ScreeningState.Refused }, null) => sweep.Held($"its top-up was {topUp.Detail}", topUp),
            (_, { State: PaymentState.Dropped }) => sweep.Failed($"its transfer was dropped ({transfer.Detail})", topUp),
            (_, { State: PaymentState.Reverted }) => sweep.Held("its transfer reverted", topUp),
            (_, { State: PaymentState.Cancelled }) => sweep.Held("its transfer was cancelled", topUp),
            (_, not null) => sweep with { State = SweepState.Moving, Detail = null },
            ({ State: PaymentState.Dropped or PaymentState.Reverted or PaymentState.Cancelled }, _) => sweep.Failed(
                $"its top-up was not paid ({topUp.Detail ?? "it was cancelled"})",
                topUp
            ),
            ({ Receipt: null }, _) => sweep with { State = SweepState.Gas, Detail = null },
            _ => null,
        };

    /// <summary>It gives its deposits back for another try. A top-up that was signed was the last.</summary>
    public static Sweep Failed(this Sweep sweep, string why, Payment? topUp) =>
        sweep with
        {
            State = SweepState.Failed,
            Detail = why,
            IsOutOfTopUps = sweep.IsOutOfTopUps || topUp?.LastSigned() is not null,
        };

    /// <summary>The same, and no other try begins by itself: each could cost a fee.</summary>
    public static Sweep Held(this Sweep sweep, string why, Payment? topUp) =>
        sweep.Failed($"{why}; its deposits wait for an order with a retry", topUp) with
        {
            IsHeld = true,
        };

    /// <summary>Its next payment could not be ordered.</summary>
    public static Sweep Refused(this Sweep sweep, Refusal refusal, Payment? topUp) =>
        refusal.Code is RefusalCode.ChainReverted or RefusalCode.ChainMismatch
            ? sweep.Held(refusal.Detail, topUp)
            : sweep with
            {
                Detail = refusal.Detail,
            };

    /// <summary>What all of a sweep's payments have in common.</summary>
    public static OrderPayment Within(this OrderPayment order, SweepStep step, DateTimeOffset now) =>
        order with
        {
            CallerSigns = true,
            Expires = now + Life,
            RaiseFees = true,
            Sweep = step,
        };

    // A token that keeps a share of each transfer pays less than was ordered, and has left the address all the same.
    private static bool HasLeft(Payment transfer) =>
        transfer.State == PaymentState.Final
        || (transfer.State == PaymentState.Reverted && transfer.Moves.Any(move => !move.IsIncoming && move.Party == transfer.To));
}

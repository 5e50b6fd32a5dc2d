using VaultGrid.Grains.Events;
using VaultGrid.Model.Json;

namespace VaultGrid.Grains.Wallets;

/// <summary>The events of one commit of an account. Pure.</summary>
internal static class WalletEvents
{
    private const string LostBlock = "lost-block";
    private const string Database = "database";
    private const string StrangerKind = "stranger";
    private const string Standstill = "standstill";

    /// <param name="before">The account as it is stored.</param>
    /// <param name="after">Its next version.</param>
    /// <param name="underWay">Its stored payments that have not ended.</param>
    /// <param name="changed">The payments that the commit tells of.</param>
    /// <param name="now">The time of the commit.</param>
    public static List<NewEvent> Of(
        WalletAccount before,
        WalletAccount after,
        IReadOnlyDictionary<string, Payment> underWay,
        IEnumerable<Payment> changed,
        DateTimeOffset now
    )
    {
        List<NewEvent> events =
        [
            .. from payment in changed
            from type in TypesOf(underWay.GetValueOrDefault(payment.Id), payment)
            select new NewEvent(
                type,
                after.Parent ?? after.Name,
                after.EventVersion,
                now,
                new EventBody { Payment = payment.WithoutBytes() }
            ),
        ];
        events.AddRange(OfAlarm(LostBlock, before.Alarm, after.Alarm));
        events.AddRange(OfRefill(before.Ledger?.Refilled, after, now));
        events.AddRange(OfAlarm(StrangerKind, before.Search.Alarm, after.Search.Alarm));
        events.AddRange(OfAlarm(Standstill, before.StandstillAlarm, after.StandstillAlarm));
        return events;

        // An alarm whose text changes is raised again.
        IEnumerable<NewEvent> OfAlarm(string kind, string? earlier, string? later)
        {
            if (later is not null && later != earlier)
                yield return NewEvent.AlarmRaised(after.Name, after.EventVersion, now, new(kind, later) { Chain = after.Chain });
            if (later is null && earlier is not null)
                yield return NewEvent.AlarmCleared(after.Name, after.EventVersion, now, new(kind, earlier) { Chain = after.Chain });
        }
    }

    private static IEnumerable<NewEvent> OfRefill(Refilled? before, WalletAccount account, DateTimeOffset now)
    {
        if (account.Ledger?.Refilled is not { } after || after == before)
            yield break;
        var orders = after.Since is { } since ? $"the open orders since {UtcTime.Format(since)}" : "all open orders";
        var detail = $"the database went back, and '{account.Name}' takes what it lacks from its ledger; repeat {orders}";
        var notice = new AlarmNotice(Database, detail) { Since = after.Since };
        if (before is not { IsComplete: false })
            yield return NewEvent.AlarmRaised(account.Name, account.EventVersion, now, notice);
        if (after.IsComplete)
            yield return NewEvent.AlarmCleared(account.Name, account.EventVersion, now, notice);
    }

    private static IEnumerable<string> TypesOf(Payment? before, Payment after)
    {
        if (after.State == PaymentState.Dropped)
        {
            yield return $"payment.{after.DropKind().Name()}";
            yield break;
        }

        // It was not under way, and it is not new: its end is taken back.
        if (before is null && !after.LostEnds.IsEmpty)
            yield return "payment.lost";
        if (before is null || Progress(before) != Progress(after))
            yield return $"payment.{after.State.Name()}";
        if (before?.Screening?.State == ScreeningState.Waiting && after.Screening?.State == ScreeningState.Cleared)
            yield return "payment.cleared";
    }

    // A change of what it waits for is no event.
    private static (PaymentState, string?, string?) Progress(Payment payment) =>
        (payment.State, payment.LastSigned()?.Hash, payment.Receipt?.BlockHash);
}

namespace VaultGrid.Simulation;

/// <summary>Demands the alarm <c>database</c> of each account that a database which went back has cost an order, and of no other.</summary>
internal sealed class DatabaseAlarmJudge(Business business)
{
    private readonly HashSet<Withdrawal> _knownToLedger = [];
    private List<Withdrawal> _forgotten = [];
    private DateTimeOffset _wentBack;

    private Desk Desk => business.Desk;

    private Troubles Troubles => Desk.Estate.Troubles;

    /// <summary>Notes the orders whose loss a ledger can show: those in blocks, and unsigned ones after a calm minute.</summary>
    public void Check()
    {
        var calmSince = Troubles.RunBefore(Desk.World.Now, TimeSpan.FromMinutes(1));
        var isCalm = !Troubles.AnySince(calmSince, Part.Grid);
        _knownToLedger.UnionWith(business.Withdrawals.All.Where(one => one.Status?.Block is not null || (isCalm && HasWaited(one))));

        bool HasWaited(Withdrawal one) =>
            one is { End: null, Status.State: PaymentStates.Unsigned, TimesFreed: 0 } && one.Ordered < calmSince;
    }

    /// <summary>Takes the time of the copy that the database goes back to; null where it is emptied, and its accounts may be too.</summary>
    public void OnGoingBack(TimeSpan? copied)
    {
        _forgotten = [.. business.Withdrawals.All.Where(one => one.Ordered > copied && _knownToLedger.Contains(one))];
        _wentBack = Desk.World.Clock.GetUtcNow();
    }

    public async Task DemandAsync()
    {
        var query = new EventQuery { Types = [EventTypes.AlarmCleared], Limit = PageQuery.LimitMax };
        var alarms = (await Desk.Grid.Events.ListAsync(query, default).OrSetback())
            .Items.Where(news => news.Data.Alarm!.Kind == "database")
            .ToList();
        if (alarms is [var untrue, ..] && !Desk.Estate.HasForgotten && !business.Operator.HasLostLedger)
            Desk.World.Break(Promise.DatabaseAlarmIsTrue, $"no database went back, and '{untrue.Account}' says so");

        foreach (var one in _forgotten.Where(_ => !business.Operator.HasLostLedger))
        {
            var isTold = alarms.Exists(news => news.Account == one.Account.Name && news.Timestamp >= _wentBack.AddSeconds(-1));
            Setbacks.Unless(isTold, $"the database lost {one.Id}, and no alarm of '{one.Account.Name}' says that it went back");
        }
    }
}

namespace VaultGrid.Simulation;

/// <summary>The last phase. Fees fall and the operator does what the manual says. All must then be well within 15 minutes.</summary>
internal sealed class Repair(Scene scene, Task work)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(15);

    private (Promise Promise, string Why) _awaited;

    private World World => scene.World;

    public async Task DemandAsync()
    {
        foreach (var chain in scene.Business?.Desk.Chains ?? [])
            chain.FeeLevel = 1;
        var demands = scene.Estate.Troubles[Part.Grid].DuringAsync(DemandAllAsync);
        var gaps = new GapTime(World, scene.Estate.Setup);

        // By minutes, since a leap of the clock would end one long timer.
        for (var minutes = 0; minutes < (Patience + gaps.Added).TotalMinutes && !demands.IsCompleted; minutes++)
        {
            await Task.WhenAny(demands, World.SleepAsync(60));
            gaps.Observe(_awaited.Why);
        }

        if (demands.IsCompleted)
            await demands;
        else
            World.Break(_awaited.Promise, $"after {Patience.TotalMinutes} minutes: {_awaited.Why}");
    }

    private async Task DemandAllAsync()
    {
        // The backend doesn't wait for the operator.
        _ = World.WatchAsync(scene.RepeatOrdersAsync);
        await World.SleepAsync(3);
        if (scene is { Business: not null, Estate: { AwaitsSpare: true, Sites.Count: 1, Lost.Count: 1, Replaced: 0 } })
            await UntilAsync(
                Promise.WalletOutlivesOneNode,
                () => scene.Business.Operator.RepairAsync(mayAcceptLacks: false),
                attends: false
            );
        await UntilAsync(Promise.GridIsMended, scene.AttendAsync, attends: false);
        if (scene.Key is SharedKey shared)
        {
            await UntilAsync(Promise.RefreshEnds, () => shared.RefreshAsync(scene.Estate.Home));
            await UntilAsync(Promise.GridIsMended, shared.DemandWholeAsync);
            if (scene.Estate.Sites.Count > 1)
                await UntilAsync(Promise.GridIsMended, shared.TakeSitesBackAsync);
        }

        await UntilAsync(Promise.ChangesEnd, scene.Key.Changes.DemandEndedAsync);
        await UntilAsync(Promise.KeySigns, scene.Freezing.LiftForGoodAsync);
        if (scene.Business is { } business)
            await DemandOfAsync(business);
        else
            await DemandSignaturesAsync();
        await UntilAsync(Promise.CallsEnd, () => work);
        await UntilAsync(Promise.NobodyStaysBehind, () => Task.Run(scene.Estate.Judge.Order.DemandInStep));
    }

    private Task DemandSignaturesAsync()
    {
        WaitForTotals();
        return UntilAsync(Promise.KeySigns, () => Task.WhenAll(scene.Estate.Sites.Select(site => scene.SignAsync(site))));
    }

    private async Task DemandOfAsync(Business business)
    {
        foreach (var account in business.Desk.PayingAccounts.Where(business.Model.IsLow))
            account.Fund(World.Now);
        _ = World.WatchAsync(scene.RepeatOrdersAsync);
        await UntilAsync(Promise.PaymentsEnd, () => DemandPaymentsEndedAsync(business));
        WaitForTotals();
        var paying = Task.WhenAll(business.Desk.PayingAccounts.Select(account => PayOnceAsync(business, account)));
        await UntilAsync(Promise.DepositsCredited, () => Task.Run(business.DepositJudge.DemandCredited));
        await UntilAsync(Promise.DepositsSwept, business.DepositJudge.DemandSweptAsync);
        await UntilAsync(Promise.PaymentsEnd, () => DemandPaymentsEndedAsync(business));
        await UntilAsync(Promise.KeySigns, () => paying);
        await UntilAsync(Promise.BooksAreTrue, () => Task.Run(business.Judge.DemandBooked));
        await UntilAsync(Promise.HeldFundsStay, business.DepositJudge.DemandFrozenKeptAsync);
        await UntilAsync(Promise.BalanceIsTrue, () => CoinJudge.DemandBalancesAsync(business.Desk));
        await UntilAsync(Promise.DatabaseAlarmIsTrue, business.DatabaseAlarms.DemandAsync);
        await UntilAsync(Promise.WalletIsHealthy, business.Operator.DemandHealthyAsync);
        await UntilAsync(Promise.StatementAddsUp, () => StatementJudge.DemandAsync(business.Desk));
        business.Check();
    }

    private static async Task DemandPaymentsEndedAsync(Business business)
    {
        await business.Operator.CancelStuckAsync();
        if (business.Withdrawals.All.Find(one => one.Awaits is not null) is { } open)
            throw new SetbackException($"{open.Id}: {open.Awaits}");
    }

    // New funds may still wait for their screening.
    private async Task PayOnceAsync(Business business, Account account)
    {
        while (true)
        {
            var one = business.Orders.Small(account);
            await business.Withdrawals.FollowAsync(one);
            if (one.End == PaymentStates.Final)
                return;
            Setbacks.Unless(one.Told == Cause.Funds, $"{one.Id} is {one.End}");
            await World.SleepAsync(20);
        }
    }

    private void WaitForTotals()
    {
        if (scene.Estate.Setup.Has(Feature.Total | Feature.QuorumTotal))
            scene.Leap(DailyTotal.LongestCount + TimeSpan.FromHours(1));
    }

    private async Task UntilAsync(Promise promise, Func<Task> attempt, bool attends = true)
    {
        _awaited = (promise, "no answer");
        for (var pause = 3; await attempt().WhyNot() is { } why; pause = Math.Min(pause + 3, 60))
        {
            if (why != _awaited.Why)
                World.Trace.Tell($"awaiting {promise}: {why}");
            _awaited.Why = why;
            await World.SleepAsync(pause);
            if (attends && pause > 6)
                _ = await scene.AttendAsync().WhyNot();
        }
    }
}

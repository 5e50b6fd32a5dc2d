namespace VaultGrid.Simulation;

/// <summary>What must come true within 15 minutes of the last mishap, while the operator does what the manual says.</summary>
internal sealed class Ending(Scene scene, Task work)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(15);

    private (Promise Promise, string Why) _awaited;

    private World World => scene.World;

    public async Task DemandAsync()
    {
        foreach (var node in scene.Business?.Desk.Chain.Ledger.Nodes ?? [])
            node.Recover();
        var demands = DemandAllAsync();
        if (await Task.WhenAny(demands, Task.Delay(Patience, World.Clock)) == demands)
            await demands;
        else
            World.Break(_awaited.Promise, $"after {Patience.Minutes} minutes: {_awaited.Why}");
    }

    private async Task DemandAllAsync()
    {
        // The backend doesn't wait for the operator.
        _ = World.WatchAsync(scene.RepeatOrdersAsync);
        await World.SleepAsync(3);
        if (scene is { Business: not null, Estate: { AwaitsSpare: true, Sites.Count: 1, Lost.Count: 1, Replaced: 0 } })
            await UntilAsync(Promise.WalletOutlivesOneNode, () => scene.Business.RepairAsync(mayAcceptLacks: false), attends: false);
        await UntilAsync(Promise.GridIsMended, scene.AttendAsync, attends: false);
        if (scene.Key is SharedKey shared)
        {
            await UntilAsync(Promise.RefreshEnds, () => shared.RefreshAsync(scene.Estate.Home));
            await UntilAsync(Promise.GridIsMended, shared.DemandWholeAsync);
            if (scene.Estate.Sites.Count > 1)
                await UntilAsync(Promise.GridIsMended, shared.TakeSitesBackAsync);
        }

        if (scene.Business is { } business)
            await DemandOfAsync(business);
        else
            await UntilAsync(Promise.KeySigns, () => Task.WhenAll(scene.Estate.Sites.Select(scene.Key.SignAsync)));
        await UntilAsync(Promise.CallsEnd, () => work);
        await UntilAsync(Promise.NobodyStaysBehind, () => Task.Run(scene.Estate.Judge.Order.DemandInStep));
    }

    private async Task DemandOfAsync(Business business)
    {
        var last = business.Desk.Accounts.Select(business.Withdrawals.AddPlain).ToList();
        _ = World.WatchAsync(() => Task.WhenAll([scene.RepeatOrdersAsync(), .. last.Select(business.Withdrawals.FollowAsync)]));
        await UntilAsync(Promise.PaymentsEnd, () => Task.Run(business.DemandPaymentsEnded));
        foreach (var unpaid in last.Where(one => one.End != PaymentStates.Final))
            World.Break(Promise.KeySigns, $"{unpaid.Id} is {unpaid.End}");
        await UntilAsync(Promise.DepositsCredited, () => Task.Run(business.DemandDepositsCredited));
        await UntilAsync(Promise.DepositsSwept, business.DemandDepositsSweptAsync);
        if (business.Desk.Chain.IsBitcoin)
            await UntilAsync(Promise.BalanceIsTrue, () => CoinJudge.DemandBalancesAsync(business.Desk));
        business.Judge.Check();
    }

    private async Task UntilAsync(Promise promise, Func<Task> attempt, bool attends = true)
    {
        _awaited = (promise, "no answer");
        for (var pause = 3; await attempt().WhyNot() is { } why; pause = Math.Min(2 * pause, 60))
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

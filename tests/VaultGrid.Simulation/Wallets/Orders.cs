namespace VaultGrid.Simulation;

/// <summary>Draws what customers and treasurers order. Amounts are small, or near a limit.</summary>
internal sealed class Orders(Desk desk, DeskModel model, Withdrawals withdrawals)
{
    // The token's smallest unit.
    private const decimal Tick = 0.000001m;
    private const decimal SmallAmount = 0.02m;

    private static readonly TimeSpan Never = TimeSpan.FromDays(365);

    private World World => desk.World;

    public Task PayAsync(Dice dice) => withdrawals.FollowAsync(Draw(dice, dice.Of(desk.HotAccounts), approvalTime: null));

    public Task PayBurstAsync(Dice dice) => Task.WhenAll(Enumerable.Range(0, dice.Of(4, 8, 16)).Select(_ => PayAsync(dice)));

    public Task PayApprovedAsync(Dice dice) =>
        withdrawals.FollowAsync(Draw(dice, dice.Of(desk.PayingAccounts), TimeSpan.FromSeconds(dice.Of(0, 0, 5, 20, 20))));

    public Task PayUnapprovedAsync(Dice dice)
    {
        var one = Draw(dice, dice.Of(desk.PayingAccounts), Never);
        one.Lifetime = dice.OneIn(5) ? null : TimeSpan.FromSeconds(dice.Of(15, 40));
        return withdrawals.FollowAsync(one);
    }

    /// <summary>Orders about as much as an account has left.</summary>
    public Task DrainAsync(Dice dice)
    {
        var account = dice.Of(desk.PayingAccounts);
        var asset = dice.Of(account.Chain.Assets);
        var amount = model.FundsLeft(account, asset, World.Now) + dice.Of(-3, -1, 1, 20);
        return withdrawals.FollowAsync(Add(account, asset, Payees.Regular, amount, TimeSpan.Zero));
    }

    public Task PayBatchAsync(Dice dice)
    {
        var account = dice.Of(desk.PayingAccounts);
        var lines =
            from _ in Enumerable.Range(0, dice.Of(2, 3, 8))
            select Add(account, dice.Of(account.Chain.Assets), dice.Between(1, Payees.Sanctioned - 1), Usual(dice), TimeSpan.Zero);
        return withdrawals.FollowBatchAsync([.. lines]);
    }

    /// <summary>An order that the rules allow: by an own call, unless a total may stand in its way.</summary>
    public Withdrawal Small(Account account) => SmallFor(Payees.Regular, account);

    public Withdrawal SmallFor(int payee, Account account)
    {
        var isOwnCall = account.IsHot && !(model.TotalOf(account.Chain.Coin, isOwnCall: true)?.Left < DeskRules.Each);
        return Add(account, account.Chain.Coin, payee, SmallAmount, isOwnCall ? null : TimeSpan.Zero);
    }

    /// <summary>An order that keeps its place, and whose approvers come only after a while.</summary>
    public Withdrawal Slow(Account account, TimeSpan approvalTime) =>
        Add(account, account.Chain.Coin, Payees.Regular, SmallAmount, approvalTime);

    private static decimal Usual(Dice dice) => dice.Between(2, 20) / 100m;

    private Withdrawal Draw(Dice dice, Account account, TimeSpan? approvalTime)
    {
        var asset = dice.Of(account.Chain.Assets);
        var amount = dice.Below(16) switch
        {
            0 => DeskRules.Each + dice.Of(0, Tick),
            1 or 2 or 3 when model.TotalOf(asset, approvalTime is null) is { } total => total.Left + dice.Of(-DeskRules.MaxFee, 0.5m),
            _ => Usual(dice) * (approvalTime is null ? 1 : 10),
        };
        var payee = Payees.Draw(dice);
        var one = Add(
            account,
            asset,
            payee == Payees.Changing && account.Chain != desk.Chains[0] ? Payees.Regular : payee,
            amount,
            approvalTime
        );
        one.GivesWay = !one.IsOwnCall && !dice.OneIn(4);
        one.FillsGaps = !dice.OneIn(4);
        one.RaisesFees = dice.OneIn(3);
        return one;
    }

    private Withdrawal Add(Account account, Asset asset, int payee, decimal amount, TimeSpan? approvalTime)
    {
        // The step leads away from the limit, so that a repeated amount stays on its side.
        amount = Math.Max(amount, SmallAmount);
        while (withdrawals.All.Any(other => (other.Amount, other.Payee, other.Asset) == (amount, payee, asset)))
            amount += amount > DeskRules.Each ? Tick : -Tick;
        if (!desk.Setup.IsOneSite)
            approvalTime ??= TimeSpan.Zero;
        var one = new Withdrawal
        {
            Id = $"WD-{withdrawals.All.Count + 1}",
            Account = account,
            Asset = asset,
            Payee = payee,
            Amount = amount,
            Ordered = World.Now,
            ApproversCome = World.Now + approvalTime,
            Total = model.TotalOf(asset, isOwnCall: approvalTime is null),
        };
        one.Claim = one.Total?.Ask(amount, DeskRules.MaxFee);
        withdrawals.All.Add(one);
        World.Trace.Tell(
            $"{one.Id} orders {amount} {asset.Symbol} of '{account.Name}' for payee {payee}{(one.IsOwnCall ? "" : ", with approvals")}"
        );
        return one;
    }
}

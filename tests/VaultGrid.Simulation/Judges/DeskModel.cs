using System.Diagnostics;

namespace VaultGrid.Simulation;

/// <summary>
/// What the judge knows by itself of permits, funds, fees, freezes and verdicts. It shares no code with the product's rules. Where an
/// answer was lost or calls overlap, it knows only that a cause may be true.
/// </summary>
internal sealed class DeskModel(Scene scene, Desk desk)
{
    // The default ceiling is four times the first fee, and leaves room for a cancellation.
    private const int RiseWithinCeiling = 3;

    private readonly Dictionary<(Asset Asset, bool IsOwnCall), DailyTotal> _totals = [];

    private bool IsNodeAway => desk.Estate.Enclaves.Any(node => !node.IsMember || !node.Awake.IsCompleted);

    private World World => desk.World;

    private Troubles Troubles => desk.Estate.Troubles;

    private Business Business => scene.Business!;

    public DailyTotal? TotalOf(Asset asset, bool isOwnCall)
    {
        if (!desk.Setup.Has(isOwnCall ? Feature.Total : Feature.QuorumTotal))
            return null;
        _totals.TryAdd((asset, isOwnCall), new DailyTotal(desk.Estate, isOwnCall ? DeskRules.Total : DeskRules.QuorumTotal));
        return _totals[(asset, isOwnCall)];
    }

    /// <summary>The least that was available since a time, after all orders. Swept deposits don't count.</summary>
    public decimal FundsLeft(Account account, Asset asset, TimeSpan since)
    {
        var orders = Business.Withdrawals.All.Where(one => one.Account == account);
        return account.FundedBefore(since - Troubles.Aftermath) - orders.Sum(CostOf);

        decimal CostOf(Withdrawal one)
        {
            var isOpen = !(one.Ended < since);
            var mayBePaid = isOpen || one.End == PaymentStates.Final || one.IsExcused;
            var reservedChange = isOpen && account.Chain.IsBitcoin ? Account.CoinSize : 0;
            return DeskRules.MaxFee + (mayBePaid && one.Asset == asset ? one.Amount + reservedChange : 0);
        }
    }

    public bool IsLow(Account account) => account.Chain.Assets.Any(asset => FundsLeft(account, asset, World.Now) < Account.CoinSize);

    public bool IsForbidden(Withdrawal one) => IsAboveEach(one) || (NeedsBook(one) && !desk.Payees.MayBeInBook(one.Payee, one.Ordered));

    /// <summary>False for a payment that is due: only an earlier nonce can rightly keep it from its end.</summary>
    public bool IsHindered(Withdrawal one)
    {
        if (one.AwaitsApprovers(World.Now) || one is { Told: Cause.Displaced or Cause.Removal, TimesPaid: 0 } || IsBeyondCeiling(one))
            return true;

        // A gap's filler is signed under the permit of a payment behind it, and within the fee which that one has offered for it.
        if (ProgressJudge.IsBehindFiller(one) && OpenOfSameAccount(one).Any(MayHoldFillerUp))
            return true;

        // A speed-up that the wallet has accepted still needs its signature, and what is signed isn't sent.
        if (one.Told == Cause.Freeze && MayBeTrue(Cause.Freeze, one, World.Now))
            return true;
        if (one.IsSigned && !one.MayBeUnderpriced)
            return one.Told == Cause.Funds && MayBeTrue(Cause.Funds, one, World.Now);
        if (MayBeTrue(Cause.Freeze, one, World.Now) || (one.Told == Cause.Keeper && (IsNodeAway || MayHaveLostKeeper(one))))
            return true;

        // Its child may be the one whose ceiling doesn't cover them both.
        if (one.Told == Cause.Fees && OpenOfSameAccount(one).Any(other => other.SpeedUpRefusal == Cause.Fees))
            return true;

        // The model only bounds these, so they count once the grid has named them. That word is judged when it is given.
        return one.Told is Cause.Total or Cause.Funds || one.SpeedUpRefusal is not null;
    }

    /// <summary>True for a Bitcoin payment that spends the change of an open payment, and so must pay that one's fee too.</summary>
    public bool MayPayForAncestors(Withdrawal one) =>
        OpenOfSameAccount(one)
            .Any(parent =>
                parent.Status?.Hash is { } hash
                && one.SentPlaces.Exists(coins => coins.Any(coin => coin.Contains(hash, StringComparison.Ordinal)))
            );

    /// <summary>True where a keeper may never sign it. A keeper or database that went back may have lost a nonce that was signed.</summary>
    public bool MayHaveLostKeeper(Withdrawal one) =>
        desk.Estate.HasFormerHolders
        || (
            (desk.Estate.HasForgotten || desk.Estate.NodesRestored > 0)
            && one.Status?.Detail?.Contains("with another nonce", StringComparison.Ordinal) is true
        );

    public static bool IsBeyondCeiling(Withdrawal one) => one.Account.Chain.FeeLevel > CeilingOf(one);

    /// <summary>True where even the oldest quote that a silo may still use is beyond the ceiling.</summary>
    public static bool IsQuotedBeyondCeiling(Withdrawal one, TimeSpan now) => one.Account.Chain.FeeLevelsSince(now).Min() > CeilingOf(one);

    public bool MayBeTrue(Cause cause, Withdrawal one, TimeSpan since) =>
        cause switch
        {
            Cause.UnderWay => true,
            Cause.Machines => Troubles.AnySince(since, Part.Grid, Part.Chain),
            Cause.Contention => Business.Withdrawals.All.Exists(other =>
                other != one && other.Account == one.Account && !(other.Ended < since)
            ),
            Cause.Displaced => desk.Estate.HasForgotten || Troubles.AnySince(since, Part.Chain),
            Cause.Keeper => MayHaveLostKeeper(one) || Troubles.AnySince(since, Part.Grid),
            Cause.Approvals => one.ApproversCome >= since || one.LastApproved >= since,
            Cause.Delay => desk.Setup.Has(Feature.Delay) && (!one.IsOwnCall || one.LastApproved is not null),
            Cause.Freeze => scene.Freezing.MayStop(one.IsOwnCall, since),
            Cause.Rules => IsAboveEach(one)
                || ((NeedsBook(one) || desk.Payees.MayBeBarred(one.Payee)) && desk.Payees.MayLackInBook(one.Payee, since)),
            Cause.Removal => desk.Payees.MayBeInBook(one.Payee, one.Ordered) && desk.Payees.MayLackInBook(one.Payee, one.Ordered),
            Cause.Total => one.Total?.MayBeShort(since) is true,
            Cause.Funds => MayLackFunds(one, since),
            Cause.Fees => one.Account.Chain.FeeLevelsSince(since).Max() > one.Account.Chain.FeeLevelsSince(PricedAt(one, since)).Min(),
            Cause.Verdict => desk.IsScreened,
            Cause.ListedPayee => desk.IsScreened && one.Payee == Payees.Sanctioned,
            Cause.EarlierPayment => !one.Account.Chain.IsBitcoin || MayPayForAncestors(one),
            Cause.Gap => !one.Account.Chain.IsBitcoin,
            Cause.Expiry => World.Now - one.Ordered >= one.ShortestLife,
            // A database that goes back may bring an earlier order of the id with it, which the backend's payer had cancelled.
            Cause.Cancellation => one.MayBeCancelled
                || (
                    one is { IsOwnCall: true, Status: null or { IdIsFree: true } }
                    && desk.Estate.HasForgotten
                    && Troubles.AnySince(since, Part.Grid)
                ),
            Cause.NewPolicy => desk.Estate.Judge.Order.HasEndedRequests,
            _ => throw new UnreachableException($"The model lacks the cause {cause}."),
        };

    // A Bitcoin payment may spend the change of any payment that is open, and miners then judge both by their joint fee rate.
    private TimeSpan PricedAt(Withdrawal one, TimeSpan since) =>
        Business
            .Withdrawals.All.Where(other =>
                other == one || (one.Account.Chain.IsBitcoin && other.Account == one.Account && !(other.Ended < since))
            )
            .Min(other => other.Ordered);

    private static int CeilingOf(Withdrawal one) => RiseWithinCeiling * one.Account.Chain.FeeLevelsSince(one.Ordered).Min();

    private bool MayHoldFillerUp(Withdrawal one) => MayBeTrue(Cause.Freeze, one, World.Now) || IsBeyondCeiling(one);

    private IEnumerable<Withdrawal> OpenOfSameAccount(Withdrawal one) =>
        Business.Withdrawals.All.Where(other => other.Account == one.Account && other.End is null);

    private bool IsAboveEach(Withdrawal one) => one.IsOwnCall && desk.Setup.Has(Feature.Each) && one.Amount > DeskRules.Each;

    private bool NeedsBook(Withdrawal one) => one.IsOwnCall && desk.Setup.Has(Feature.Book);

    // A blockchain node may tell a wrong balance, and a screened key spends only what its watcher and its screener have seen.
    private bool MayLackFunds(Withdrawal one, TimeSpan since) =>
        FundsLeft(one.Account, one.Asset, since) < 0
        || FundsLeft(one.Account, one.Account.Chain.Coin, since) < 0
        || Troubles.AnySince(since, desk.IsScreened ? [Part.Chain, Part.Grid, Part.Screener] : [Part.Chain]);
}

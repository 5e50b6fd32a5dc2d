using System.Globalization;
using System.Text.RegularExpressions;

namespace VaultGrid.Simulation;

/// <summary>Demands that every payment which is due ends, and a new one of each account, while no operator helps.</summary>
internal sealed partial class ProgressJudge(Business business)
{
    private static readonly TimeSpan Bound = TimeSpan.FromMinutes(6);

    // An account has stood still when neither its blocker nor what that blocks has moved for so long.
    private static readonly TimeSpan Standstill = TimeSpan.FromMinutes(1);

    private World World => business.Desk.World;

    private IEnumerable<Withdrawal> Open => business.Withdrawals.All.Where(one => one is { End: null, IsExcused: false });

    public static bool IsBehindFiller(Withdrawal one) => one.Told == Cause.EarlierPayment && FillerNonceIn(one.Awaits) is not null;

    /// <summary>The nonce of the first filler that a text names.</summary>
    public static long? FillerNonceIn(string? text) =>
        FillerId().Match(text ?? "") is { Success: true } filler
            ? long.Parse(filler.Groups["nonce"].Value, CultureInfo.InvariantCulture)
            : null;

    /// <summary>Needs no lull: only a node that then goes away or lies, or fees that fell, excuse a nonce taken in vain.</summary>
    public void CheckNonces()
    {
        var isNodeAway = !business.Desk.Estate.Enclaves.All(node => node is { IsUp: true, Liar: null });
        foreach (var one in Open.Where(one => isNodeAway && one is { HadNonceWithAllNodes: true, IsSigned: false }))
            one.HasLostNode = true;
        foreach (var one in Open.Where(one => one.WasApprovedBeyondCeiling))
            one.WasApprovedBeyondCeiling = DeskModel.IsBeyondCeiling(one);
        foreach (var blocker in Open.Where(TookNonceInVain))
        {
            if (blocker is { Told: Cause.Total, HasLostNode: true })
                World.Allow(Allowance.HolderFailsWhileSigning);
            else if (Open.FirstOrDefault(one => one.Told == Cause.EarlierPayment && IsDue(one) && BlockerOf(one) == blocker) is { } blocked)
                Blame(blocker, Promise.NonceOnlyWhenPayable, Describe(blocked, blocker));
        }
    }

    public async Task DemandAsync(bool isHolderAway)
    {
        // An order that may have been priced before a rise isn't due, and would prove nothing.
        while (business.Desk.Chains.Any(chain => chain.FeeLevelsSince(World.Now).Min() < chain.FeeLevel))
            await World.SleepAsync(2);
        var probes = business.Desk.PayingAccounts.Select(business.Orders.Small).ToList();
        probes.ForEach(business.Withdrawals.Follow);
        var (began, lastMove) = (World.Now, World.Now);
        var gaps = new GapTime(World, business.Desk.Setup);
        while (Open.Any(IsDue) && World.Now - lastMove < Standstill)
        {
            await World.SleepAsync(2);
            if (Open.FirstOrDefault(one => IsDue(one) && BlockerOf(one) is null) is not { } free)
                continue;
            lastMove = World.Now;
            gaps.Observe(free.Awaits);
            if (World.Now - began > Bound + gaps.Added)
                Blame(free, Promise.DuePaymentsEnd, $"after {Bound.Minutes} minutes, {free.Id} is {free.Awaits}");
        }

        foreach (var blocked in Open.Where(IsDue).ToList())
            await JudgeStandstillAsync(blocked);
        foreach (var unpaid in probes.Where(probe => probe is { End: not (null or PaymentStates.Final), Told: Cause.Machines }))
            World.Break(Promise.DuePaymentsEnd, $"{unpaid.Id} is {unpaid.End}, although enough machines are up");
        World.Reach(Mark.ProgressJudged);
        if (Open.Any(one => one.Told == Cause.Keeper))
            World.Allow(Allowance.KeeperIsDown);
        if (isHolderAway && probes.Exists(probe => probe.End == PaymentStates.Final))
            World.Reach(Mark.PaidWithHolderAway);
    }

    private static bool TookNonceInVain(Withdrawal one) =>
        one is { GaveWay: true, Nonce: not null, HasBrokenPromise: false }
        && (one is { Told: Cause.Fees, WasApprovedBeyondCeiling: true } or { Told: Cause.Total or Cause.Funds, IsSigned: false });

    // The first order that isn't due may itself wait behind a gap's filler, which is no order of the backend.
    private static bool NamesBlocker(string alarm, Withdrawal blocker) =>
        blocker.IsNamedIn(alarm)
        || (
            FillerId().Match(alarm) is { Success: true } filler && blocker.Awaits?.Contains(filler.Value, StringComparison.Ordinal) is true
        );

    [GeneratedRegex(@"gap-(?<nonce>\d+)-\d+")]
    private static partial Regex FillerId();

    private static string Describe(Withdrawal blocked, Withdrawal blocker) =>
        $"{blocked.Id} waits behind {blocker.Id}, which is {blocker.Awaits}";

    private bool IsDue(Withdrawal one) => !one.HasBrokenPromise && !business.Model.IsHindered(one);

    private Withdrawal? BlockerOf(Withdrawal one)
    {
        // An order that is refused or gives way for the sake of an earlier payment has no nonce of its own.
        var nonce = one is { Nonce: null, Told: Cause.EarlierPayment } ? long.MaxValue : one.Nonce;
        return Open.Where(other => other.Account == one.Account && other.Nonce < nonce && !IsDue(other)).MinBy(other => other.Nonce);
    }

    private async Task JudgeStandstillAsync(Withdrawal blocked)
    {
        if (BlockerOf(blocked) is not { HasBrokenPromise: false } blocker)
            return;
        World.Allow(Allowance.SignedBlocksOthers);

        // What the backend knows of a blocker is some seconds old, and a blocker that has just moved has no alarm.
        string? alarm = null;
        for (var began = World.Now; World.Now - began < Standstill; await World.SleepAsync(5))
        {
            if (blocked.End is not null || BlockerOf(blocked) != blocker)
                return;
            var account = await business.Desk.Grid.Wallet.GetAccountAsync(blocked.Account.Name, default);
            alarm = account.Is(out var status, out _) ? status.StandstillAlarm : null;
            if (alarm is not null && NamesBlocker(alarm, blocker))
            {
                World.Reach(Mark.StandstillAlarm);
                return;
            }
        }

        Blame(blocker, Promise.StandstillRaisesAlarm, $"{Describe(blocked, blocker)}; the alarm is: {alarm ?? "none"}");
    }

    private void Blame(Withdrawal one, Promise promise, string how)
    {
        one.HasBrokenPromise = true;
        World.Break(promise, how);
    }
}

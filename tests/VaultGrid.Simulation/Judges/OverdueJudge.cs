namespace VaultGrid.Simulation;

/// <summary>Demands that the grid's own checks tell of every payment and deposit that is overdue by the manual's times.</summary>
internal sealed class OverdueJudge(Desk desk, Withdrawals withdrawals)
{
    private static readonly TimeSpan LongestWaitForPeople = TimeSpan.FromHours(6.1);

    // A silo that has restarted measures a chain's standstill anew.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    // Approvers may come meanwhile. The payment's next wait is overdue only after so long.
    private static readonly TimeSpan LongestOtherWait = TimeSpan.FromMinutes(5);

    private World World => desk.World;

    /// <summary>For payments whose approvers stay away.</summary>
    public async Task DemandForUnapprovedAsync()
    {
        var old = withdrawals.All.Where(one =>
            one is { End: null, Told: Cause.Approvals } && World.Now - one.Ordered > LongestWaitForPeople
        );
        if (old.FirstOrDefault() is { } oldest)
            await DemandForAsync(oldest, since: oldest.Ordered + TimeSpan.FromMinutes(5), grace: LongestOtherWait);
    }

    /// <summary>For a payment that the grid had taken by <paramref name="since"/>, and that is in no block.</summary>
    public Task DemandForAsync(Withdrawal one, TimeSpan since, TimeSpan grace = default) =>
        DemandAsync(one.Id, ["payments"], Patience + grace, async () =>
            (await desk.Grid.Wallet.GetPaymentAsync(one.Account.Name, one.Id, default)).Is(out var payment, out _)
            && payment.State is PaymentStates.Unsigned or PaymentStates.Signed or PaymentStates.Sent
            && (Causes.Of(payment) != Cause.Freeze || World.Now - since > LongestWaitForPeople)
            && World.Clock.GetUtcNow() - payment.Ordered >= World.Now - since
        );

    /// <summary>For a deposit that the wallet can't have seen.</summary>
    public Task DemandForAsync(DepositAddress at) =>
        DemandAsync($"the deposit of {at.Customer}", ["blocks", "deposits"], Patience, () => Task.FromResult(true));

    private async Task DemandAsync(string what, string[] checks, TimeSpan patience, Func<Task<bool>> isOverdue)
    {
        var hasAnswered = false;
        for (var began = World.Now; World.Now - began < patience; await World.SleepAsync(10))
        {
            if (!await isOverdue())
                return;
            hasAnswered = (await desk.Grid.GetChecksAsync(default)).Is(out var found, out _);
            if (found?.Findings.Any(finding => checks.Contains(finding.Check) && finding.Status is "warning" or "failed") is true)
            {
                World.Reach(Mark.OverdueTold);
                return;
            }

            hasAnswered &= found?.Findings.Any(finding => checks.Contains(finding.Check) && finding.Status == "unchecked") is false;
        }

        if (hasAnswered)
            World.Break(Promise.OverdueFailsCheck, $"{what} is overdue, and all is ok by the checks {string.Join(" and ", checks)}");
    }
}

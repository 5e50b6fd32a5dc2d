namespace VaultGrid.Simulation;

/// <summary>What the operator does for the wallet, by docs/operate/recovery.md and docs/build/payments.md.</summary>
internal sealed class WalletOperator(Business business)
{
    private const long FirstBlock = 1;

    // By account: how often the database had gone back at its last rescan.
    private readonly Dictionary<string, int> _rescanned = [];
    private readonly HashSet<(string Account, long? Nonce)> _adopted = [];
    private string? _lacks;

    /// <summary>True once forgotten payments may turn up, which only the operator can adopt.</summary>
    public bool HasLostLedger { get; private set; }

    private Desk Desk => business.Desk;

    private IWallet Wallet => Desk.Estate.Home.Grid.Wallet;

    /// <summary>"Restore the database". Lacks are accepted only when a second repair names the same.</summary>
    public async Task RepairAsync(bool mayAcceptLacks)
    {
        foreach (var account in Desk.Accounts)
        {
            if ((await Wallet.GetAccountAsync(account.Name, default)).Refusal is not { } unknown)
                continue;
            Setbacks.Unless(!unknown.Code.IsRetriable(), unknown.Detail);
            if (mayAcceptLacks && unknown.Code == RefusalCode.ResourceUnknown)
                ExcuseWhatNoBlockShows();
            await Desk.OpenAsync(account);
        }

        var repair = await Wallet.RepairAsync(new(), default).OrSetback();
        (var before, _lacks) = (_lacks, repair.IsHeld ? string.Join("; ", repair.Lacks) : null);
        if (mayAcceptLacks && repair is { IsHeld: true, Lacks.Count: > 0 } && _lacks == before)
            await AcceptLacksAsync();
        Setbacks.Unless(!repair.IsHeld, $"the wallet lacks: {_lacks}");
        await RescanAsync();
        await business.Intake.SubscribeAsync();
    }

    public async Task AdoptAsync()
    {
        foreach (var account in Desk.Accounts)
            await new Adopting(Desk, business.Withdrawals, _adopted).AttendAsync(account.Name);
    }

    /// <summary>Cancels what nobody will approve, and what lacks its keeper, its funds or room in a total.</summary>
    public async Task CancelStuckAsync()
    {
        foreach (var one in business.Withdrawals.All.FindAll(IsStuck))
            _ = await CancelAsync(one).WhyNot();
        foreach (var unpaid in business.Withdrawals.All.FindAll(one => one is { End: null, TimesPaid: 0 } && IsDisplaced(one)))
        {
            Desk.World.Allow(Allowance.UnknownAfterRestore);
            unpaid.MayBeCancelled = true;
            unpaid.SentPlaces.Clear();
            _ = await Wallet.CancelAsync(unpaid.Account.Name, unpaid.Id, new() { GiveUp = true }, default);
        }

        // What was sent is given up only once a forgotten transaction has its nonce for good.
        bool IsDisplaced(Withdrawal one) =>
            one is { Told: Cause.Displaced, SentPlaces: [] }
            || (one.Status is { State: PaymentStates.Unknown, Nonce: { } nonce } && _adopted.Contains((one.Account.Name, nonce)));

        bool IsStuck(Withdrawal one) =>
            one is { Awaits: not null, Status: { State: PaymentStates.Unsigned } payment }
            && (
                one.AwaitsApprovers(Desk.World.Now + Troubles.Aftermath)
                || Causes.Of(payment) is Cause.Total or Cause.Rules or Cause.Funds
                || (Causes.Of(payment) == Cause.Keeper && business.Model.MayHaveLostKeeper(one))
            );
    }

    /// <summary>Reads the grid's own checks of the wallet, as <c>doctor</c> does.</summary>
    public async Task DemandHealthyAsync()
    {
        var checks = await Desk.Grid.GetChecksAsync(default).OrSetback();
        var faults = checks
            .Findings.Where(finding => finding is { Status: not "ok", Check: "wallet" or "blocks" or "payments" or "silos" })
            .ToList();
        Setbacks.Unless(faults is [], string.Join("; ", faults.Select(fault => $"{fault.Subject}: {fault.Cause}")));
        foreach (var account in Desk.HotAccounts)
        {
            var watch = await Wallet.GetWatchAsync(account.Name, default).OrSetback();
            Setbacks.Unless(watch is { Alarm: null, Problem: null }, $"the watcher of '{account.Name}': {watch.Alarm ?? watch.Problem}");
        }
    }

    // The payouts of a Bitcoin batch are one transaction, and are cancelled together.
    private Task CancelAsync(Withdrawal one)
    {
        if (one is not { Account.Chain.IsBitcoin: true, Status.Batch: { } batch })
            return business.Withdrawals.Replacements.CancelAsync(one);

        one.MayBeCancelled = true;
        return Wallet.CancelBatchAsync(one.Account.Name, batch, new(), default).OrSetback();
    }

    // A screened key spends only what its watcher has seen come. Payments wait for a rescan, so it is ordered once for each restore.
    private async Task RescanAsync()
    {
        var restores = Desk.Estate.TimesForgotten;
        foreach (var account in Desk.Accounts.Where(one => Desk.IsScreened && _rescanned.GetValueOrDefault(one.Name) < restores))
        {
            if (!((await Wallet.GetWatchAsync(account.Name, default).OrSetback()).FirstBlock <= FirstBlock))
                await Wallet.WatchAsync(account.Name, new() { RescanFrom = FirstBlock }, default).OrSetback();
            _rescanned[account.Name] = restores;
        }
    }

    private async Task AcceptLacksAsync()
    {
        Desk.World.Trace.Tell($"the operator accepts lacks: {_lacks}");
        if (Desk.Estate.HasForgotten)
            ExcuseWhatNoBlockShows();
        await Wallet.RepairAsync(new() { AcceptLacks = true }, default).OrSetback();
    }

    // With database and ledger both lost, the chain is the only witness.
    private void ExcuseWhatNoBlockShows()
    {
        HasLostLedger = true;
        Desk.World.Allow(Allowance.LedgerIsLost);
        foreach (var one in business.Withdrawals.All.Where(one => one.TimesPaid == 0))
            one.IsExcused = true;
        business.Deposits.Excuse();
    }
}

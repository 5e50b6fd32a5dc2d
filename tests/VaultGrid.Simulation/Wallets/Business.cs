namespace VaultGrid.Simulation;

/// <summary>The wallet's side of a life: its opening, the operator's repair, and what must end once the mishaps have.</summary>
internal sealed class Business
{
    private readonly Desk _desk;
    private string? _lacks;
    private long _firstBlock;

    public Business(Desk desk)
    {
        (_desk, Withdrawals, Deposits) = (desk, new Withdrawals(desk), new Deposits(desk));
        Judge = new ChainJudge(desk, Withdrawals, Deposits);
    }

    public Desk Desk => _desk;

    public Withdrawals Withdrawals { get; }

    public Deposits Deposits { get; }

    public ChainJudge Judge { get; }

    private IWallet Wallet => _desk.Estate.Home.Grid.Wallet;

    /// <summary>Answers the programs that run from now on.</summary>
    public async Task<IReadOnlyList<Task>> OpenAsync(Hash256 key)
    {
        var ledger = _desk.Chain.Ledger;
        foreach (var account in _desk.Accounts)
        {
            var opened = await Wallet.OpenAccountAsync(_desk.OpeningOf(account), default).OrSetback();
            for (var coins = 0; coins < 4; coins++)
                ledger.Pay(opened.Address, _desk.Chain.Units(12));
        }

        _firstBlock = (long)ledger.Height + 1;
        ledger.Mine(SimulatedChain.Finality + 2);
        foreach (var rule in _desk.Rules.Where(_ => _desk.OwnKey is null))
            _desk.World.Trace.Tell($"rule: {rule}");
        return [_desk.Chain.MineAsync(Judge.Check), CreditAsync(), _desk.IsScreened ? ScreenAsync(key) : Task.CompletedTask];
    }

    /// <summary>docs/operate/recovery.md, "Restore the database". Lacks are accepted only when a second repair names the same.</summary>
    public async Task RepairAsync(bool mayAcceptLacks)
    {
        foreach (var account in _desk.Accounts)
        {
            if ((await Wallet.GetAccountAsync(account, default)).Refusal is not { } unknown)
                continue;
            if (unknown.Code.IsRetriable())
                throw new SetbackException(unknown.Detail);
            if (mayAcceptLacks && unknown.Code == RefusalCode.ResourceUnknown)
                ExcuseWhatNoBlockShows();
            await Wallet.OpenAccountAsync(_desk.OpeningOf(account), default).OrSetback();
        }

        var repair = await Wallet.RepairAsync(new(), default).OrSetback();
        (var before, _lacks) = (_lacks, repair.IsHeld ? string.Join("; ", repair.Lacks) : null);
        if (_lacks is null)
        {
            await RescanAsync();
            return;
        }

        if (mayAcceptLacks && _lacks == before && repair.Lacks.Count > 0)
            await AcceptLacksAsync();
        throw new SetbackException($"the wallet lacks: {_lacks}");
    }

    public async Task AdoptAsync()
    {
        foreach (var account in _desk.Accounts)
            await new Adopting(_desk, Withdrawals).AttendAsync(account);
    }

    public void DemandPaymentsEnded()
    {
        if (Withdrawals.All.FirstOrDefault(one => one.Awaits is not null) is { } open)
            throw new SetbackException($"{open.Id}: {open.Awaits}");
    }

    public void DemandDepositsCredited()
    {
        if (Deposits.Addresses.FirstOrDefault(address => Judge.Uncredited(address) > 0) is { } owed)
            throw new SetbackException($"{Judge.Uncredited(owed)} units at {owed} are not credited");
    }

    // An EVM address keeps the part of the fee that its sweep didn't use.
    public async Task DemandDepositsSweptAsync()
    {
        if (Deposits.Addresses.FirstOrDefault(address => _desk.Chain.Ledger.BalanceOf(address) >= _desk.Chain.Units(1)) is not { } full)
            return;
        var sweeps = (await Deposits.SweepAsync()).Select(sweep => $"; {sweep.State} {sweep.Detail ?? sweep.Transfer?.Detail}");
        throw new SetbackException($"{full} is not swept{string.Concat(sweeps)}");
    }

    // A screened key spends only what its watcher has seen come.
    private async Task RescanAsync()
    {
        foreach (var account in _desk.Accounts.Where(_ => _desk is { IsScreened: true, Estate.HasForgotten: true }))
        {
            if (!((await Wallet.GetWatchAsync(account, default).OrSetback()).FirstBlock <= _firstBlock))
                await Wallet.WatchAsync(account, new() { RescanFrom = _firstBlock }, default).OrSetback();
        }
    }

    private async Task AcceptLacksAsync()
    {
        _desk.World.Trace.Tell($"the operator accepts lacks: {_lacks}");
        if (_desk.Estate.HasForgotten)
            ExcuseWhatNoBlockShows();
        await Wallet.RepairAsync(new() { AcceptLacks = true }, default).OrSetback();
    }

    // With database and ledger both lost, the chain is the only witness.
    private void ExcuseWhatNoBlockShows()
    {
        foreach (var one in Withdrawals.All.Where(one => _desk.Chain.PaidTo(one.Order.To).Count == 0))
            one.IsExcused = true;
        Deposits.Excuse();
    }

    private async Task CreditAsync()
    {
        while (true)
        {
            await _desk.World.SleepAsync(3);
            if (Deposits.Addresses.Any())
                _ = await Deposits.CreditAsync().WhyNot();
        }
    }

    public Task ScreenAsync(Hash256 key)
    {
        var (site, clock) = (_desk.Estate.Home, _desk.World.Clock);
        var screener = new Screener(site.GridFor(_desk.Screener.Certificate.Identity, clock), _desk.Screener, site.Cluster, key)
        {
            Time = clock,
        };
        return screener.RunAsync((item, _) => Task.FromResult(Verdict(item)), _ => { }, default);

        ScreeningAnswer Verdict(ScreeningItem item) =>
            item.Sheet.Parties.Any(party => Withdrawals.Listed.Contains(party) || party == Judge.Listed.Sender)
                ? ScreeningAnswer.Refuse("listed")
                : ScreeningAnswer.Clear();
    }
}

using VaultGrid.Silo.Wallets;

namespace VaultGrid.Simulation;

/// <summary>A desk without mishaps, and the operations whose cost is counted. They go through the SDK, under pins.</summary>
internal sealed class CountedDesk
{
    private const int Times = 8;
    private const int Callers = 32;
    private const int SecondsToFinal = 20;

    private readonly Scene _scene;
    private readonly GridMeter _meter;
    private readonly List<WalletAccountStatus> _quiet = [];
    private PlainSigner _signer = null!;
    private OwnCallPayer _payer = null!;
    private Sweeper _sweeper = null!;
    private int _number = 100;

    public CountedDesk(Scene scene)
    {
        _scene = scene;
        _meter = new GridMeter(Desk);
        var settings = scene.Estate.Home.Settings;
        var chain = $"{WalletComposition.Section}:{Chain.Name}";
        settings.Remove("VaultGrid:Grains:SharedKeys:Pool");
        settings.Remove($"{chain}:Nodes:1:Url");
        settings.Remove($"{chain}:Nodes:2:Url");
        settings[$"{chain}:Traces"] = "true";
    }

    private Desk Desk => _scene.Business!.Desk;

    private SimulatedChain Chain => Desk.Hot.Chain;

    private World World => _scene.World;

    private IWallet Wallet => Desk.Grid.Wallet;

    public async Task OpenAsync()
    {
        await _scene.FoundAsync();
        var hot = await Desk.OpenAsync(Desk.Hot);
        _signer = new PlainSigner(_scene, await Desk.OpenAsync(Desk.Accounts[1]));
        _payer = await OwnCallPayer.OpenAsync(Desk.Grid, Desk.Backend, Desk.Hot.Name, Desk.Verifier, default).OrSetback();
        _sweeper = await Sweeper.OpenAsync(Desk.Grid, Desk.Backend, Desk.Hot.Name, Desk.Verifier, default).OrSetback();
        var webhook = new NewWebhook
        {
            Name = "backend",
            Url = WebhookWire.Url,
            Types = ["payment", "deposit"],
        };
        await Desk.Grid.Webhooks.AddAsync(webhook, default).OrSetback();
        Chain.Ledger.Pay(hot.Address, Chain.Coin.Units(50));
        _ = World.WatchAsync(() => Chain.MineAsync(() => { }));
        if (Desk.IsScreened)
            await HoldDepositsAsync(hot.Address);
        await World.SleepAsync(SecondsToFinal);
    }

    /// <summary>Opens accounts that pay nothing.</summary>
    public async Task OpenAccountsAsync(int count)
    {
        foreach (var number in Enumerable.Range(100 + _quiet.Count, count))
            _quiet.Add(await Desk.OpenAsync(new Account($"quiet-{number}", Chain, number)));
    }

    /// <summary>Counts an idle minute with so many accounts. Each tenth has just paid, so it still watches for a reorganisation.</summary>
    public async Task<Cost> CountIdleAsync(int accounts)
    {
        await OpenAccountsAsync(accounts - Desk.Accounts.Count - _quiet.Count);
        foreach (var account in _quiet.Where((_, place) => place % 10 == 0))
        {
            Chain.Ledger.Pay(account.Address, Chain.Coin.Units(1));
            await World.SleepAsync(SimulatedChain.BlockSeconds);
            await PayAsync(await OwnCallPayer.OpenAsync(Desk.Grid, Desk.Backend, account.Name, Desk.Verifier, default).OrSetback());
        }

        return new Cost(Cost.IdleMinute, 1, await CountIdleMinuteAsync(), new Tally());
    }

    /// <summary>Changes the database while no silo runs, warms a new silo up, and counts each operation.</summary>
    public async Task<IReadOnlyList<Cost>> CountAsync(Action change)
    {
        await _meter.UntilWholeMinuteAsync();
        await _scene.Estate.Home.RestartAsync(change);
        await WarmUpAsync();
        var addresses = await IssueAsync(Times);
        var idle = await CountIdleMinuteAsync();
        List<Cost> costs = [];
        if (!Desk.IsScreened)
            await AddAsync("signature", Times, () => OneInEachBlockAsync(_ => SignAsync()));
        await AddAsync("payment", Times, () => OneInEachBlockAsync(_ => PayAsync()), EventTypes.PaymentFinal);
        if (!Desk.IsScreened)
            await AddAsync(
                "among 32",
                Callers,
                () => Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => PayAsync())),
                EventTypes.PaymentFinal
            );
        await AddAsync("deposit", Times, () => OneInEachBlockAsync(at => DepositAsync(addresses[at])), EventTypes.DepositFinal);
        await AddAsync("sweep", Times, () => SweepAsync(addresses));
        return [.. costs, new Cost(Cost.IdleMinute, 1, idle, new Tally())];

        async Task AddAsync(string operation, int times, Func<Task> work, string? end = null)
        {
            var busy = await _meter.CountAsync(work);
            if (end is not null && busy.Of(Measure.Posts, end) != times)
                throw new SetbackException($"{operation}: the webhook got {end} {busy.Of(Measure.Posts, end)} times, not {times}");
            costs.Add(new Cost(operation, times, busy, idle));
        }
    }

    // The audit log has its checkpoint up to a minute after the work, and polls slow down for as long.
    private async Task<Tally> CountIdleMinuteAsync()
    {
        await World.SleepAsync(SecondsToFinal);
        await _meter.UntilWholeMinuteAsync();
        await _meter.UntilWholeMinuteAsync();
        return await _meter.CountAsync(() => Task.CompletedTask);
    }

    // Blocked and refused at the account and at a customer's address, and frozen before and after a sweep.
    private async Task HoldDepositsAsync(string own)
    {
        _ = World.WatchAsync(() => _scene.Business!.Screener.RunAsync(_scene.Key.Key));
        var addresses = await IssueAsync(3);
        foreach (var address in new[] { own, addresses[0] })
        {
            _scene.Business!.Listed.Pay(address, Chain.Coin, 1);
            _scene.Business.Listed.Pay(address, Chain.Coin, 3);
        }

        foreach (var address in addresses.Skip(1))
        {
            await DepositAsync(address);
            await World.SleepAsync(SecondsToFinal);
            if (address == addresses[1])
                await SweepAsync([address]);
            var deposits = await Wallet.ListDepositsAsync(Desk.Hot.Name, new(), default).OrSetback();
            await _scene.Business!.Reviews.DecideAsync(deposits.Items.Single(one => one.Address == address).Id, ReviewDecision.Freeze);
        }
    }

    private async Task WarmUpAsync()
    {
        await World.SleepAsync(2 * SimulatedChain.BlockSeconds);
        var addresses = await IssueAsync(1);
        await DepositAsync(addresses[0]);
        await PayAsync();
        if (!Desk.IsScreened)
            await SignAsync();
        await World.SleepAsync(SecondsToFinal);
        await SweepAsync(addresses);
    }

    private async Task<List<string>> IssueAsync(int count)
    {
        var addresses = new List<string>();
        while (addresses.Count < count)
            addresses.Add((await Wallet.GetAddressAsync(Desk.Hot.Name, $"customer-{++_number}", null, default).OrSetback()).Address);
        return addresses;
    }

    private async Task OneInEachBlockAsync(Func<int, Task> operation)
    {
        for (var done = 0; done < Times; done++)
            await Task.WhenAll(operation(done), World.SleepAsync(SimulatedChain.BlockSeconds));
    }

    private async Task SignAsync()
    {
        if (await _signer.CallAsync(PlainSigner.Transaction((ulong)++_number, _signer.Payee, 1, [])) is { } refusal)
            throw new SetbackException(refusal.ToString());
    }

    private Task PayAsync() => PayAsync(_payer);

    private async Task PayAsync(OwnCallPayer payer)
    {
        var order = new PaymentOrder
        {
            Id = $"WD-{++_number}",
            To = Chain.Ledger.StrangerAddress(_number),
            Amount = "0.001",
            Unlisted = true,
        };
        await payer.PayAsync(order, default).OrSetback();
    }

    private Task DepositAsync(string address)
    {
        Chain.Ledger.Pay(address, Chain.Coin.Units(1));
        return Task.CompletedTask;
    }

    // A pass in each block, until none is under way.
    private async Task SweepAsync(IReadOnlyList<string> addresses)
    {
        for (var passes = 0; passes < Times && await _sweeper.SweepAsync(new SweepOrder(), default).OrSetback() is not []; passes++)
            await World.SleepAsync(SimulatedChain.BlockSeconds);
        if (addresses.FirstOrDefault(address => Chain.Ledger.BalanceOf(address) >= Chain.Coin.Units(1)) is { } full)
            throw new SetbackException($"{full} is not swept");
    }
}

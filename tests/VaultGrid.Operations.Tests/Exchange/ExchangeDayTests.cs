using System.Diagnostics;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>
/// A day of an exchange: the sample backend on three silos, anvil and litecoind, with everything that goes wrong on such a day. With
/// <c>SOAK=1</c> it has 10,000 addresses, 24 hours and a new seed; otherwise 200, 4 and always the same. VAULTGRID_SEED decides what
/// the customers do, and the <see cref="Mishaps"/>.
/// </summary>
[Slow]
public sealed class ExchangeDayTests(ITestOutputHelper output) : IAsyncLifetime
{
    private static readonly (int Customers, int Hours, int Deposits) Size = Soak.IsOn ? (5000, 24, 12) : (100, 4, 2);

    private readonly ExchangeSite _site = new();
    private readonly long _started = Stopwatch.GetTimestamp();
    private readonly HashSet<IDayChain> _haveLostDeposits = [];
    private Random _random = null!;
    private Customers _customers = null!;
    private Mishaps _mishaps = null!;
    private LocalProcess? _killed;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => default;

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    [Fact]
    public async Task The_ledger_equals_the_chains_and_nothing_is_credited_or_paid_twice()
    {
        _random = Seeded.New(out var seed, Soak.IsOn ? null : 1118844253);
        Tell(seed);

        // Each round of mishaps costs an administrator.
        await _site.StartAsync(_random, admins: 2 + (Size.Hours / Mishaps.HoursPerRound));
        _customers = new Customers(_site, _random);

        // Customers draw again while they wait, so the mishaps have draws of their own.
        _mishaps = new Mishaps(_site, _customers, new Random(_random.Next()), Tell);
        var audit = new EveningAudit(_site, _customers);
        await OpenAsync();
        for (var hour = 0; hour < Size.Hours; hour++)
        {
            await TradeAsync(hour, audit);
            await audit.NothingIsPaidTwiceOrPaidAndRefundedAsync();
            audit.NoPaymentMadeAnUnlistedMove();
        }

        await CloseAsync(audit);
        var paid = await audit.EachPayeeWasPaidOnceOrRefundedAsync();
        await audit.EachCustomerHasWhatWasDepositedAndNotWithdrawnAsync(paid);
        await audit.WhatListedAddressesPaidIsHeldWhereItCameAsync();
        var reconciliations = await audit.TheGridsBooksBalanceAsync();
        await _site.UntilAsync(audit.UnnoticedAsync);
        await NoteLostDepositsAsync(audit);
        Assert.All(_site.Chains, chain => Assert.Contains(chain, _haveLostDeposits));
        audit.NoPaymentMadeAnUnlistedMove();

        var refunded = _customers.Withdrawals.Count - paid.Count;
        Tell($"{paid.Count} withdrawals were paid once, {refunded} refunded, and {reconciliations} reconciliations balanced");
    }

    private async Task OpenAsync()
    {
        Tell("the grid runs, and backup 0 is made");
        await _site.Database.BackUpAsync();
        await _customers.SignUpAsync(Size.Customers);
        foreach (var chain in _site.Chains)
        {
            for (var kind = 0; kind < chain.Kinds; kind++)
            {
                var customer = await _customers.DepositAsync(chain, kind);
                if (kind < chain.Withdrawn.Count)
                    _customers.Regulars.Add(new(customer, chain, chain.Withdrawn[kind]));
            }
        }

        foreach (var (customer, _, asset) in _customers.Regulars)
            await _site.UntilAsync(async () => await _customers.BalanceAsync(customer, asset) > 0 ? null : $"{customer} has no {asset}");

        // More than the balance is refused. More than the rules allow without people joins a batch.
        Assert.False(await _customers.WithdrawAsync(_customers.Regulars[0], 50, inBatch: false));
        Assert.True(await _customers.WithdrawAsync(_customers.Regulars[0], 1.5m, inBatch: false));
        Tell($"{Size.Customers} customers have their addresses, and the first are credited");
    }

    private async Task TradeAsync(int hour, EveningAudit audit)
    {
        foreach (var regular in _customers.Regulars)
        {
            foreach (var inBatch in new[] { false, true, true })
                await _customers.WithdrawSomeAsync(regular, inBatch);
            await _customers.WithdrawSomeAsync(regular, inBatch: regular.Asset == "USDC" || hour % 2 == 1, isListed: true);
        }

        await _customers.ApproveAsync();
        await _mishaps.MaybeBackUpAsync("while withdrawals are ordered");
        await _customers.WelcomeAsync();
        await _customers.TaintAsync();
        await DepositAsync(Size.Deposits);
        await NoteLostDepositsAsync(audit);
        await BreakAsync(hour);
        await _customers.ApproveAsync();
        await _site.MineAsync();
        await _mishaps.StrikeAsync(hour);
        await _customers.ApproveAsync();

        // The watchers have seen these deposits when their blocks go, and so have payments and sweeps that were in them.
        foreach (var chain in _site.Chains)
            await _customers.DepositAsync(chain, kind: 0);
        await _site.MineAsync();
        await _site.MineAsync();
        await _mishaps.MaybeBackUpAsync("of blocks that the chains lose");
        foreach (var chain in _site.Chains)
            await chain.ReorganiseAsync();
        await _site.MineAsync();
        Tell($"hour {hour} is over");
    }

    // Asked each hour, since a restored database knows nothing of blocks that came and went after its backup.
    private async Task NoteLostDepositsAsync(EveningAudit audit)
    {
        foreach (var chain in _site.Chains)
        {
            if ((await audit.DepositsAsync(chain)).Any(deposit => deposit.State == DepositStates.Lost))
                _haveLostDeposits.Add(chain);
        }
    }

    private async Task DepositAsync(int count)
    {
        foreach (var chain in _site.Chains)
        {
            for (var made = 0; made < count; made++)
                await _customers.DepositAsync(chain, _random.Next(chain.Kinds));
        }
    }

    // Each fault comes while withdrawals are being ordered and sweeps are under way.
    private async Task BreakAsync(int hour)
    {
        await Task.Delay(_random.Next(1000), Token);
        switch (hour % 4)
        {
            case 0:
                await _site.Sample.RestartAsync();
                break;
            case 1:
                _killed = _site.Grid.Silos[_random.Next(_site.Grid.Silos.Count)];
                await _killed.KillAsync();
                break;
            case 2:
                await _site.Grid.StartSiloAsync(_killed!, Token);
                File.Delete(_site.Sample.WebhookSecretFile);
                break;
            default:
                await File.WriteAllTextAsync(_site.Sample.WebhookSecretFile, _site.WebhookSecret, Token);
                await _site.Sample.RestartAsync();
                break;
        }
    }

    private async Task CloseAsync(EveningAudit audit)
    {
        await _site.UntilAsync(_customers.ApproveAsync);
        await audit.NothingIsPaidTwiceOrPaidAndRefundedAsync();
        _site.Relay.LosesAnswers = false;
        Tell("all withdrawals have ended");

        string[] arguments =
        [
            .. new[] { "--exchange", $"{_site.Sample.Address}", "--token-file", _site.Sample.TokenFile, "--anvil", $"{_site.Anvil.Url}" },
            .. new[] { "--callers", "2", "--duration", Soak.IsOn ? "30" : "1", "--output", _site.Folder },
        ];
        var load = Command.RunAsync(SampleExchange.Built("VaultGrid.LoadTest", "VaultGrid.LoadTest"), arguments);
        await _site.UntilAsync(() => Task.FromResult(load.IsCompleted ? null : "the load test runs"));
        var (exit, printed, error) = await load;
        Assert.True(exit == 0 && !printed.Contains("refused", StringComparison.Ordinal), printed + error);
        Tell(printed.Split('\n')[0]);

        await _site.UntilAsync(async () => await audit.UnsweptAsync() ?? await audit.LedgerDifferenceAsync());
        Tell("all is swept, and the ledger equals the chains");
    }

    private void Tell(string what) => output.WriteLine($"{Stopwatch.GetElapsedTime(_started).TotalSeconds, 4:0} s  {what}");
}

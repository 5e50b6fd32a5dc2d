using System.Diagnostics;
using System.Text.Json.Nodes;
using VaultGrid.LocalGrid;
using VaultGrid.Testing.Postgres;

namespace VaultGrid.Grains.Tests.Drill;

/// <summary>
/// <c>make drill</c>: three silos on PostgreSQL, a Prometheus, and callers that keep paying through one mishap after the other. Each heals
/// by itself, or fires an alert whose advice is then followed.
/// </summary>
public sealed class DrillTests(ITestOutputHelper output) : IAsyncDisposable
{
    private const string Database = "grid";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    private readonly Stack<IAsyncDisposable> _started = [];
    private readonly Dictionary<LocalProcess, int> _metricsPorts = [];
    private readonly List<SmallDisk> _nodeDisks = [];
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private PostgresServer _first = null!;
    private PostgresServer _second = null!;
    private SmallDisk _databaseDisk = null!;
    private PayingGrid _grid = null!;
    private Supervisor _supervisor = null!;
    private Prometheus _prometheus = null!;
    private PayingCallers? _callers;

    private static CancellationToken Token => VaultSite.Cancellation;

    [Fact(Explicit = true)]
    public async Task Every_mishap_heals_or_alerts_and_every_payee_has_its_amount()
    {
        Assert.True(Environment.IsPrivilegedProcess, "the drill needs root, to mount small disks");
        var account = await StartAsync();
        await StayIdleAsync();
        _callers = Started(new PayingCallers(await _grid.PayerAsync(_grid.Local.Client, account, Token)));
        await PaysAsync("a healthy grid");

        await SwitchOverAsync();
        await RestoreUnderRunningSilosAsync();
        await LoseSiloAsync();
        await FillNodesDisksAsync();
        await FillDatabaseDiskAsync();
        await MoveBehindPoolerAsync();
        await StopBlocksAndWebhookAsync();

        Say($"{await _callers.SettleAsync(_grid, Token)} payees have exactly their amounts");
        Assert.True(await _prometheus.HasAsync("sum(vaultgrid_payments_total{state=\"final\"}) > 0"));
        Assert.True(await _prometheus.HasAsync("sum(vaultgrid_payments_mined_duration_seconds_bucket{le=~\"600(.0)?\"}) > 0"));
        await UntilAsync("every check is ok", () => _prometheus.HasAsync("max(vaultgrid_check_status) == 0"));
    }

    public async ValueTask DisposeAsync()
    {
        while (_started.TryPop(out var part))
            await part.DisposeAsync();
    }

    private static async Task RunPostgresToolAsync(string tool, PostgresServer server, params string[] arguments)
    {
        var result = await Command.RunAsync(
            Path.Combine(PostgresServer.Programs!, tool),
            ["-h", server.Host, "-U", "postgres", .. arguments]
        );
        Assert.True(result.ExitCode == 0, result.Error);
    }

    private async Task<WalletAccountStatus> StartAsync()
    {
        _first = Started(await PostgresServer.StartAsync());
        var connection = await _first.CreateDatabaseAsync(Database);
        _second = Started(await _first.StartReplicaAsync());
        await _second.CrashAsync();
        _databaseDisk = Started(await SmallDisk.MountAsync(Path.Combine(_second.Host, "data"), 1024));
        await _second.StartAgainAsync();

        _grid = Started(await PayingGrid.BringUpAsync(new LocalGridOptions { Database = connection, Silos = 3 }, Token));
        var account = await _grid.OpenAsync(hasTotal: true, Token);
        _ = (await _grid.Local.Client.Wallet.WatchAsync(account.Name, new(), Token)).Value;
        _supervisor = new Supervisor(_grid.Local);
        foreach (var node in _grid.Local.Nodes)
        {
            await _supervisor.WhileStoppedAsync(node.Process, async () =>
                _nodeDisks.Add(Started(await SmallDisk.MountAsync(node.Store, 64)))
            );
            await _grid.Local.WitnessStartsAsync(node.Id.Cluster, Token);
        }

        Started(_supervisor);
        foreach (var server in _supervisor.Servers)
        {
            var port = _metricsPorts[server] = Testing.FreePort.Take();
            await _supervisor.ReconfigureAsync(server, settings =>
                settings["Telemetry"] = new JsonObject { ["Prometheus"] = new JsonObject { ["Port"] = port } }
            );
        }

        _prometheus = Started(new Prometheus(_metricsPorts.Values));
        return account;
    }

    // The drill's key has no backup, and its alert says so.
    private async Task StayIdleAsync()
    {
        await UntilAsync("all report", () => _prometheus.HasAsync("sum(up) == 4 and max(vaultgrid_check_status) == 0"));
        await UntilAsync("the start's alerts have ended", async () => !(await UnexpectedAsync()).Any());
        for (var idle = Stopwatch.StartNew(); idle.Elapsed < TimeSpan.FromMinutes(1); await Task.Delay(TimeSpan.FromSeconds(2), Token))
            Assert.Empty(await UnexpectedAsync());
        Say("an idle grid fires nothing");

        async Task<IEnumerable<string>> UnexpectedAsync() => (await _prometheus.FiringAsync()).Except(["VaultGridKeyWithoutBackup"]);
    }

    private async Task SwitchOverAsync()
    {
        await _second.SwitchOverAsync(_first);
        await FiresAsync("VaultGridRefusingWork");
        _second.TakeAddressOf(_first);
        await PaysAsync("a switchover");
    }

    private async Task RestoreUnderRunningSilosAsync()
    {
        var dump = Path.Combine(_grid.Local.Directory, "dump");
        await RunPostgresToolAsync("pg_dump", _second, "-Fc", "-f", dump, Database);
        await _supervisor.WhileStoppedAsync(_grid.Local.Silos[1], () => Task.CompletedTask);
        await UntilAsync("all report", () => _prometheus.HasAsync("sum(up) == 4 and max(vaultgrid_check_status) == 0"));
        await PaysAsync("a silo's restart");
        await _second.QueryAsync("CREATE DATABASE restored");
        await RunPostgresToolAsync("pg_restore", _second, "-1", "-d", "restored", dump);
        await _second.QueryAsync($"DROP DATABASE {Database} WITH (FORCE)", $"ALTER DATABASE restored RENAME TO {Database}");
        await UntilAsync("a silo has ended itself", () => Task.FromResult(_grid.Local.Silos.Any(silo => !silo.IsRunning)));
        await PaysAsync("a restore under running silos");
        await UntilAsync("the grid is whole", () => _prometheus.HasAsync("sum(up) == 4 and max(vaultgrid_check_status) == 0"));
    }

    // On Kubernetes, a pod that is gone is no target any more, so 'up' says nothing of it.
    private async Task LoseSiloAsync()
    {
        var silo = _grid.Local.Silos[2];
        _prometheus.Discover(_metricsPorts.Values.Except([_metricsPorts[silo]]));
        await _supervisor.WhileStoppedAsync(silo, async () =>
        {
            await FiresAsync("VaultGridSiloMissing");
            await PaysAsync("the loss of a silo");
        });
        _prometheus.Discover(_metricsPorts.Values);
        await EndsAsync("VaultGridSiloMissing");
    }

    // All holders have the same ledger, so their disks fill together.
    private async Task FillNodesDisksAsync()
    {
        await _supervisor.WhileStoppedAsync(_grid.Local.Relay, () => Task.WhenAll(_nodeDisks.Select(disk => disk.LeaveAsync(free: 0))));
        await FiresAsync("VaultGridDiskNearlyFull", "VaultGridNodeDetached");
        await StallsAsync();
        await Task.WhenAll(_nodeDisks.Select(disk => disk.EnlargeAsync()));
        await PaysAsync("full disks of all nodes");
        await EndsAsync("VaultGridDiskNearlyFull", "VaultGridNodeDetached");
    }

    private async Task FillDatabaseDiskAsync()
    {
        string[] alerts = ["VaultGridCheckFailing", "VaultGridChecksSilent"];
        await EndsAsync(alerts);
        await _second.CrashAsync();
        await _databaseDisk.LeaveAsync(free: 1);
        await _second.StartAgainAsync();
        await Command.RunAsync("bash", ["-c", "cat /dev/zero > \"$1/data/ballast\"", "-", _second.Host]);
        await StallsAsync();
        await FiresAsync(alerts);
        await _databaseDisk.EnlargeAsync();
        if (!_second.IsRunning)
            await _second.StartAgainAsync();
        await PaysAsync("a full disk of PostgreSQL");
    }

    private async Task MoveBehindPoolerAsync()
    {
        var url = Started(await PgBouncer.StartAsync(_second)).UrlOf(Database);
        foreach (var server in _supervisor.Servers)
        {
            await _supervisor.ReconfigureAsync(server, settings =>
                (settings["Storage"] ?? settings["Relay"]!["Membership"]!)["Connection"] = url
            );
            await PaysAsync($"the move of {server.Name} behind a pooler");
        }
    }

    private async Task StopBlocksAndWebhookAsync()
    {
        _grid.Inbox.Answers(500);
        await _grid.Chain.CallAsync("evm_setIntervalMining", 0);
        await FiresAsync("VaultGridBlocksStopped");
        await FiresAsync("VaultGridWebhookBehind");
        _grid.Inbox.Answers(204);
        _ = (await _grid.Local.Client.Webhooks.ResendAsync("payments", new(), Token)).Value;
        await EndsAsync("VaultGridWebhookBehind");
        await FiresAsync("VaultGridPaymentOverdue");
        await _grid.Chain.CallAsync("evm_setIntervalMining", 1);
        await EndsAsync("VaultGridBlocksStopped", "VaultGridPaymentOverdue");
        await PaysAsync("a chain that stood still");
    }

    private async Task PaysAsync(string after)
    {
        var before = _callers!.Sent;
        await UntilAsync($"payments go on after {after}", () => Task.FromResult(_callers.Sent >= before + 6));
    }

    private async Task StallsAsync()
    {
        var (sent, since) = (_callers!.Sent, _clock.Elapsed);
        await UntilAsync("payments have stopped", () =>
        {
            if (_callers.Sent != sent)
                (sent, since) = (_callers.Sent, _clock.Elapsed);
            return Task.FromResult(_clock.Elapsed - since > TimeSpan.FromSeconds(30));
        });
    }

    private Task FiresAsync(params string[] anyOf) =>
        UntilAsync($"{string.Join(" or ", anyOf)} fires", async () => (await _prometheus.FiringAsync()).Intersect(anyOf).Any());

    private Task EndsAsync(params string[] alerts) =>
        UntilAsync($"{string.Join(" and ", alerts)} ended", async () => !(await _prometheus.FiringAsync()).Intersect(alerts).Any());

    private async Task UntilAsync(string what, Func<Task<bool>> holds)
    {
        for (var began = _clock.Elapsed; !await holds(); await Task.Delay(TimeSpan.FromMilliseconds(500), Token))
        {
            if (_clock.Elapsed - began < Patience)
                continue;
            var checks = await _grid.Local.Client.GetChecksAsync(Token);
            var faults = checks.Is(out var found, out var refusal)
                ? string.Join('\n', found.Findings.Where(one => one.Status != "ok"))
                : $"{refusal}";
            Assert.Fail($"Not in time: {what}.\nThe last answer: {_callers?.LastAnswer}\n{faults}\n{_grid.Local.Silo.Tail()}");
        }

        Say(what);
    }

    private void Say(string what) => output.WriteLine($"{_clock.Elapsed:mm\\:ss} {what}");

    private T Started<T>(T part)
        where T : IAsyncDisposable
    {
        _started.Push(part);
        return part;
    }
}

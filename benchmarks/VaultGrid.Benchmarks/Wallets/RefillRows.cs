using System.Diagnostics;
using System.Text.Json.Nodes;
using Npgsql;

namespace VaultGrid.Benchmarks;

/// <summary>The processor time of a start, a repair and a refill on <see cref="PayingGrid"/>, at two lengths of a ledger.</summary>
internal sealed class RefillRows(PayingGrid grid, WalletAccountStatus account, CancellationToken cancellationToken)
{
    private const int Times = 10;
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    private int _payments;

    private LocalVaultGrid Local => grid.Local;

    private IWallet Wallet => Local.Client.Wallet;

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        Progress.Say("refill: bringing up the recommended set-up");
        await using var grid = await PayingGrid.BringUpAsync(new LocalGridOptions { OneCallerForMany = true }, cancellationToken);
        var rows = new RefillRows(grid, await grid.OpenAsync(hasTotal: true, cancellationToken), cancellationToken);
        await rows.RestartAsync("CREATE DATABASE backup TEMPLATE postgres");
        var few = await rows.MeasureAsync(effort.Count(200));
        var many = await rows.MeasureAsync(Times * effort.Count(200));
        foreach (var (what, cost) in many)
            report.Add($"{what} at ten times the payments, processor time", "ms", Sample.Of([cost]), "at a tenth", Sample.Of([few[what]]));
    }

    private async Task<Dictionary<string, double>> MeasureAsync(int payments)
    {
        var payer = await grid.PayerAsync(Local.Client, account, cancellationToken);
        await Callers.RunAsync(32, payments - _payments, _ => PayAsync(payer));
        await UntilLastIsFinalAsync();
        return new()
        {
            ["start"] = await RestartAsync(),
            ["repair"] = await RepairAsync(SiloTime() + OthersTime()),
            ["start with a refill"] = await RestartAsync("DROP DATABASE postgres WITH (FORCE)", "CREATE DATABASE postgres TEMPLATE backup"),
        };
    }

    private async Task PayAsync(OwnCallPayer payer)
    {
        var order = PayingGrid.Order($"payout-{Interlocked.Increment(ref _payments)}");
        await UntilAsync("a payment is made", async () => (await payer.PayAsync(order, cancellationToken)).Refusal is null);
    }

    private async Task<double> RestartAsync(params string[] statements)
    {
        await Local.Relay.StopAsync(Patience);
        await Local.Silo.StopAsync(Patience);
        var settings = JsonNode.Parse(await File.ReadAllTextAsync(Local.SiloFile, cancellationToken))!;
        await using var source = NpgsqlDataSource.Create($"{settings["VaultGrid"]!["Storage"]!["Connection"]};Database=template1");
        foreach (var statement in statements)
        {
            await using var command = source.CreateCommand(statement);
            await command.ExecuteNonQueryAsync(cancellationToken);
        }

        var before = OthersTime();
        await Local.StartSiloAsync(cancellationToken);
        return await RepairAsync(before);
    }

    private async Task<double> RepairAsync(TimeSpan before)
    {
        await UntilAsync("the repair is made", async () => (await Wallet.RepairAsync(new(), cancellationToken)).Refusal is null);
        await UntilLastIsFinalAsync();
        return (SiloTime() + OthersTime() - before).TotalMilliseconds;
    }

    private Task UntilLastIsFinalAsync() =>
        UntilAsync("the last payment is final", async () =>
            _payments == 0
            || (await Wallet.GetPaymentAsync(account.Name, $"payout-{_payments}", cancellationToken)).Value.State == PaymentStates.Final
        );

    private async Task UntilAsync(string what, Func<Task<bool>> isSo)
    {
        var clock = Stopwatch.StartNew();
        while (!await isSo())
        {
            if (clock.Elapsed > Patience)
                throw new BenchmarkException($"waited in vain until {what}");
            await Task.Delay(Pause, cancellationToken);
        }
    }

    private TimeSpan SiloTime() => Usage.Time([Local.Silo.Id]);

    private TimeSpan OthersTime() => Usage.Time(Local.Nodes.Select(node => node.Process.Id)) + Usage.TimeWithChildren(Local.Database!.Id);
}

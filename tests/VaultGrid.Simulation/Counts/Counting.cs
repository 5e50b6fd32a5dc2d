using System.Text.Json;

namespace VaultGrid.Simulation;

/// <summary>The lines of counts.txt, and what has grown or failed.</summary>
internal sealed record CountReport(List<string> Table, List<string> Faults);

/// <summary>Counts each desk twice: as it is, and beside ten times the rows that it has stored by then.</summary>
internal static class Counting
{
    public const string Argument = "--counts";

    private const int ManyAccounts = 200;

    private static readonly (string Name, Setup Setup)[] Setups =
    [
        ("Under a total", Setup.Parse("evm+treasury+total")),
        ("Screened", Setup.Parse("evm+treasury+screening")),
    ];

    public static async Task<int> RunAsync(TextWriter output)
    {
        SqliteMeter.Install();
        var (report, parts) = (new CountReport([], []), new List<string>());
        foreach (var (name, setup) in Setups)
        {
            using var world = new World(seed: 1);
            await world.SleepAsync(1);
            var scene = new Scene(world, setup);
            using var desk = scene.Business!.Desk;
            await Task.WhenAny(world.WatchAsync(() => CountAsync(scene, name, report, parts)), world.Failure);
            if (world.Failure.IsCompleted)
                report.Faults.Add($"{name}: {(await world.Failure).How}");
            await scene.Estate.EndAsync();
        }

        report.Table.AddRange(parts);
        await output.WriteLineAsync(JsonSerializer.Serialize(report));
        return 0;
    }

    private static async Task CountAsync(Scene scene, string name, CountReport report, List<string> parts)
    {
        var (desk, database) = (new CountedDesk(scene), scene.Estate.Home.Database);
        await desk.OpenAsync();
        var few = await desk.CountAsync(() => StoredRows.FillEmpty(database));
        report.Table.AddRange(CountTable.Totals(name, few));
        parts.AddRange(Measure.All.Where(measure => measure.IsListed).SelectMany(measure => CountTable.Parts(name, few, measure)));

        await desk.OpenAccountsAsync((StoredRows.Factor - 1) * scene.Business!.Desk.Accounts.Count);
        var many = await desk.CountAsync(() => StoredRows.Multiply(database));
        report.Table.AddRange(CountTable.Totals($"{name}, beside ten times the rows", many));
        report.Faults.AddRange(few.Zip(many, Growth.Between).SelectMany(grown => grown).Select(growth => $"{name}, {growth}"));
        if (!scene.Business.Desk.IsScreened)
            report.Table.AddRange(CountTable.Totals($"{name}, with {ManyAccounts} accounts", [await desk.CountIdleAsync(ManyAccounts)]));
    }
}

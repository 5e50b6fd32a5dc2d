using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Hosts;

namespace VaultGrid.Grains.Checks;

/// <summary>The volumes of nodes, of a silo's SQLite files and of PostgreSQL have room, now and for the next weeks.</summary>
internal sealed class DiskCheck(ISiloRoster roster, TimeProvider time) : IGridCheck
{
    private const long Least = 1L << 30;
    private const string Enlarge = "enlarge the volume (docs/reference/sizing.md)";

    private static readonly TimeSpan WarnBefore = TimeSpan.FromDays(30);
    private static readonly TimeSpan FailBefore = TimeSpan.FromDays(3);

    private readonly Dictionary<string, DiskForecast> _forecasts = [];

    public string Name => "disks";

    public async Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round)
    {
        var hosts = await round.Hosts;
        List<CheckFinding> findings =
        [
            .. from silo in hosts.Silos where silo is not { Disk: null, Problem: null } select Judge($"silo {silo.Name}", silo),
            .. hosts.Nodes.Select(node => Judge($"node {node.Name}", node)),
        ];
        if (hosts.Silos.Any(silo => silo is { Disk: null, Problem: null }))
            findings.Add(await JudgeDatabaseAsync());
        return findings;
    }

    // An outage of the database hides no node's disk.
    private async Task<CheckFinding> JudgeDatabaseAsync()
    {
        const string Subject = "PostgreSQL";
        try
        {
            return await roster.MeasureDatabaseAsync(CancellationToken.None) is { } disk
                ? Judge(Subject, disk, $"{Enlarge}, and raise Storage:DatabaseGiB")
                : Findings.Ok(Subject, "left out, unless Storage:DatabaseGiB says how large its disk is");
        }
        catch (Exception fault) when (fault.MayPass())
        {
            return Findings.Unchecked(Subject, "no answer", "check the database");
        }
    }

    private CheckFinding Judge(string subject, HostReport host) =>
        host switch
        {
            { Problem: { } problem } => Findings.Silent(subject, problem),
            { Disk: { } disk } => Judge(subject, disk, Enlarge),
            _ => Findings.Unchecked(subject, "its enclave can't measure the volume", "watch the volume on its host"),
        };

    private CheckFinding Judge(string subject, DiskReport disk, string wayOut)
    {
        if (!_forecasts.TryGetValue(subject, out var forecast))
            _forecasts[subject] = forecast = new DiskForecast(time);
        var untilFull = forecast.Observe(disk);
        var cause =
            $"{disk.FreeBytes >> 20} MiB left of {disk.TotalBytes >> 20}{(untilFull is { } left ? $", full in {left.InWords()}" : "")}";
        if (disk.FreeBytes < Math.Min(disk.TotalBytes / 20, Least) || untilFull < FailBefore)
            return Findings.Failed(subject, cause, wayOut);
        if (HostFacts.IsLow(disk.FreeBytes, disk.TotalBytes) || untilFull < WarnBefore)
            return Findings.Warning(subject, cause, wayOut);
        return Findings.Ok(subject, untilFull is { } room ? $"enough room for {room.InWords()}" : "enough room");
    }
}

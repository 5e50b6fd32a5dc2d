using System.Text.Json;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Backups;

/// <summary>The lines of <c>key show</c> about backups.</summary>
internal static class BackupHistoryText
{
    /// <summary>Adds them, unless the grid doesn't tell: it is an older one, or the caller may not see that cluster.</summary>
    public static async Task<Report> AddAsync(Invocation run, Report report, LocatedKey key)
    {
        if (!(await run.Grid.GetBackupsAsync(key.Cluster, key.Name, run.Cancellation)).Is(out var history, out _))
            return report;
        if (key.Shared is { } shared && shared.Key != history.Key)
            return report;

        report.Json["backups"] = JsonSerializer.SerializeToNode(history, VaultGridJson.Default.BackupHistory);
        string Text(BackupEvent last) =>
            key.Custody switch
            {
                KeyCustody.Shared => $"{UtcTime.Format(last.Time)}, share of {last.Part}, version {last.Version}",
                KeyCustody.Dealt => $"{UtcTime.Format(last.Time)}, part of cluster {last.Part}, policy {last.Version}",
                _ => $"{UtcTime.Format(last.Time)}, policy {last.Version}",
            };
        bool IsOlder(BackupEvent test) => history.Made.Any(made => made.Part == test.Part && made.Backup != test.Backup);

        Add(report, "backed up", history.Made.Select(Text));
        Add(report, "tested", history.Tested.Select(test => IsOlder(test) ? $"{Text(test)}, not the last backup" : Text(test)));
        return report;
    }

    private static void Add(Report report, string label, IEnumerable<string> lines)
    {
        foreach (var line in lines.DefaultIfEmpty("no record"))
            report.Field(label, $"{line} (the grid's word)");
    }
}

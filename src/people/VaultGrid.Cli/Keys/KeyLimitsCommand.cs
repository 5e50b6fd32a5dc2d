using System.Text.Json;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Keys;

internal sealed class KeyLimitsCommand()
    : LeafCommand(
        "limits",
        "Show what is spent of a key's totals, what can be paid now, and when more is free",
        "vaultgrid key limits funds"
    )
{
    private readonly KeyInput _key = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var located = await _key.LocateWithPolicyAsync(run, "totals");
        var key = await NamedKey.FindAsync(run, located.Cluster, located.Name);
        var status = key.Policy.Rules is { HasTotals: true }
            ? await AskAsync(run, key)
            : new KeyLimitsStatus
            {
                Key = key.Key,
                KeyId = located.Name,
                Clusters = key.Clusters?.All ?? [located.Cluster],
                Silent = [],
                Totals = [],
            };
        var report = new Report(JsonSerializer.SerializeToNode(status, VaultGridJson.Answers.KeyLimitsStatus)!);
        await KnownFreezes.AddAsync(run, report, key.Cluster, key.Key, key.Policy.ToUtf8());
        if (status.Totals.Count == 0)
            return report.Line($"the policy of '{located.Name}' has no totals");
        foreach (var total in status.Totals)
            Add(report.Parts.Count == 0 ? report : report.Line(""), total);
        return report;
    }

    private static async Task<KeyLimitsStatus> AskAsync(Invocation run, NamedKey key)
    {
        var listed = await run.Grid.ListKeyLimitsAsync(new KeyLimitsQuery { Key = key.Key }, run.Cancellation).OrEnd();
        return listed.Items is [{ Totals.Count: > 0 } status]
            ? status
            : throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.GridUnavailable,
                    $"no holder of '{key.Policy.KeyId}' states its counts: they can't sign now, or are of an older release"
                )
            );
    }

    private static void Add(Report report, TotalStatus total)
    {
        report
            .Field(total.OnFees ? "fee-total" : "total", $"{total.Total} {total.Unit} in {total.Period}")
            .Field("permit", total.Permit)
            .Field("spent", $"{total.Spent} {total.Unit} ({total.Percent} %)")
            .Field("available", $"{total.Available} {total.Unit}");
        if (total.Frees is [var next, ..])
            report.Field("next free", $"{next.Amount} {total.Unit} at {UtcTime.Format(next.At)}");
        if (total.Note is { } note)
            report.Field("note", note);
    }
}

using System.Text.Json.Nodes;
using VaultGrid.Client;

namespace VaultGrid.Cli.Screeners;

/// <summary>What a screener says: a line for each verdict, and for each change of its lists. Any thread may call.</summary>
internal sealed class ScreenerLog(Screen screen, IReadOnlyList<string> paths)
{
    private string? _standing;

    public Report ReportOf(ListsInForce lists)
    {
        var files = new JsonArray();
        var report = new Report(new JsonObject { ["list"] = lists.Name, ["files"] = files });
        foreach (var (path, list) in paths.Zip(lists.Lists))
        {
            Warn(path, list);
            var file = JsonOf(path, list);
            file["addresses"] = ArrayOf(list.Addresses);
            file["ofOtherChains"] = ArrayOf(list.OfOtherChains);
            file["damaged"] = ArrayOf(list.Damaged);
            files.Add((JsonNode)file);
            report.Line(LineOf(path, list));
        }

        return report.Line($"fit; verdicts would name list {lists.Name}");
    }

    public void OnLists(Outcome<ListsInForce> current)
    {
        var standing = current.Refusal?.Detail ?? current.Value.Name;
        if (Interlocked.Exchange(ref _standing, standing) == standing)
            return;
        if (!current.Is(out var lists, out var refusal))
        {
            OnTrouble(refusal);
            return;
        }

        foreach (var (path, list) in paths.Zip(lists.Lists))
        {
            Warn(path, list);
            screen.ShowLine(JsonOf(path, list), LineOf(path, list));
        }

        screen.ShowLine(new JsonObject { ["list"] = lists.Name }, $"screening against list {lists.Name}; Ctrl-C stops it");
    }

    public void OnVerdict(ScreeningStatus status, ScreeningAnswer answer)
    {
        var about = status.Payment ?? status.Deposit?.Id ?? $"{status.RequestId}";
        var line = new JsonObject
        {
            ["sheet"] = status.Id.ToString(),
            ["about"] = about,
            ["verdict"] = answer.ToString(),
        };
        screen.ShowLine(line, $"{about}: {answer}");
    }

    public void OnTrouble(Refusal trouble) => screen.Progress($"warning: {trouble.Detail}");

    private static JsonObject JsonOf(string path, SanctionsList list) =>
        new()
        {
            ["file"] = path,
            ["form"] = list.Form,
            ["published"] = list.Published is { } day ? $"{day:O}" : null,
            ["count"] = list.Addresses.Count,
            ["sha256"] = list.Hash,
        };

    private static string LineOf(string path, SanctionsList list) =>
        $"{path}: {list.Form}{(list.Published is { } day ? $" of {day:O}" : "")}, addresses: {CountOf(list)}, SHA-256 {list.Hash}";

    private static string CountOf(SanctionsList list) =>
        list is { OfOtherChains.Count: 0, Damaged.Count: 0 }
            ? $"{list.Addresses.Count}"
            : $"{list.Addresses.Count} ({list.OfOtherChains.Count} of other chains, {list.Damaged.Count} damaged)";

    private static JsonArray ArrayOf(IEnumerable<string> addresses) => new([.. addresses.Select(address => JsonValue.Create(address))]);

    private void Warn(string path, SanctionsList list)
    {
        foreach (var warning in list.Warnings)
            screen.Progress($"warning: {path}: {warning}");
    }
}

using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

/// <summary>Deposit addresses and watchers for people. Senders are left out, so that nobody copies a look-alike.</summary>
internal static class DepositText
{
    private const int MostUnread = 5;

    public static JsonNode Json(WatchStatus watch) => JsonSerializer.SerializeToNode(watch, VaultGridJson.Answers.WatchStatus)!;

    public static JsonNode Json(DepositStatus deposit) => JsonSerializer.SerializeToNode(deposit, VaultGridJson.Answers.DepositStatus)!;

    public static Report Report(DepositAddress address) =>
        new Report(Json(address))
            .Field("account", address.Account)
            .Field("for", address.Reference)
            .Field("address", address.Address)
            .Field("path", address.Path);

    public static Report Report(IReadOnlyList<DepositAddress> addresses, string? next) =>
        new Report(new JsonObject { ["addresses"] = new JsonArray([.. addresses.Select(Json)]), ["next"] = next }).Table(
            ["for", "address", "path"],
            addresses.Select(address => new[] { address.Reference, address.Address, address.Path })
        );

    public static Report Report(WatchStatus watch)
    {
        var report = new Report(Json(watch)) { Exit = watch.Alarm is null ? ExitCode.Done : ExitCode.Refused }
            .Field("account", watch.Account)
            .Field("chain", watch.Chain)
            .Field("watched", $"from block {watch.FirstBlock}")
            .Field("read", $"through block {watch.Block}" + (watch.Head > watch.Block ? $" of {watch.Head}" : ""))
            .Field("final", $"through block {watch.FinalBlock}");
        foreach (var (label, text) in Caveats(watch))
            report.Field(label, text);
        return report;
    }

    /// <summary>The reasons why an account's deposits may be incomplete.</summary>
    public static IEnumerable<(string Label, string Text)> Caveats(WatchStatus watch)
    {
        var command = $"vaultgrid wallet watch {watch.Account}";
        if (!watch.IsWatched)
        {
            yield return ("note", $"the account is not watched, so no deposit is recorded: '{command}' starts that");
            yield break;
        }

        if (watch.IsOnlyClaimed is true)
        {
            yield return (
                "note",
                "its deposits have no events: that takes a payment that its key has signed, and an address that no key of the grid has"
            );
        }

        if (watch.Alarm is { } alarm)
            yield return ("alarm", $"{alarm}; nothing is credited until '{command} --resume'");
        if (watch.Problem is { } problem)
            yield return ("waits", problem);
        if (watch.Warning is { } warning)
            yield return ("warning", warning);
        if (watch.RescanAt is { } next)
            yield return (
                "rescan",
                next > watch.RescanThrough
                    ? "tries its unread blocks"
                    : $"at block {next}" + (watch.RescanThrough is { } end ? $" of {end}" : "")
            );

        var unread = watch.Unread ?? [];
        foreach (var entry in unread.Take(MostUnread))
            yield return ("unread", Words(entry));
        if (unread.Count > MostUnread)
            yield return ("unread", $"{unread.Count - MostUnread} more, which '{command} --json' lists");
        if (watch.UntracedFrom is { } from)
            yield return ("warning", $"deposits in {Blocks(from, watch.UntracedThrough ?? from)} may be missing; {WayOut(watch)}");
    }

    public static string WayOut(WatchStatus watch) =>
        "add blockchain nodes that have them, and the watcher reads them by itself; without such nodes, "
        + $"'vaultgrid wallet reconcile {watch.Account}' shows what is missing, "
        + $"and 'vaultgrid wallet watch {watch.Account} --give-up-through {watch.UntracedThrough}' ends the tries";

    /// <summary>What an order to give blocks up has taken off the list.</summary>
    public static string GivenUp(WatchStatus before, WatchStatus after) =>
        Overdue(before) - Overdue(after) is > 0 and var count
            ? $"{count} of the unread blocks; deposits there may be missing until a rescan reads them"
            : "nothing: only blocks that are overdue and final can be given up";

    public static string Words(UnreadStatus entry)
    {
        var blocks = Blocks(entry.From, entry.Through);
        var which = entry.Transactions.Count > 0 ? $" ({string.Join(", ", entry.Transactions)})" : "";
        return $"{(entry.Lacks == "blocks" ? "" : $"{entry.Lacks} of ")}{blocks}{which}: {entry.Detail}";
    }

    private static string Blocks(long from, long through) => from == through ? $"block {from}" : $"blocks {from} to {through}";

    private static long Overdue(WatchStatus watch) =>
        watch.Unread?.Where(entry => entry.IsOverdue).Sum(entry => entry.Through - entry.From + 1) ?? 0;

    private static JsonNode Json(DepositAddress address) => JsonSerializer.SerializeToNode(address, VaultGridJson.Answers.DepositAddress)!;
}

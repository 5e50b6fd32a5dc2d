using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Model.Json;

namespace VaultGrid.Node;

/// <summary>Verifies the node's audit log and lists it. That opens the store, so it takes a turn of the inner part.</summary>
internal static class AuditListing
{
    private const int PageBytes = 1 << 20;

    public static Outcome<Done> Print(NodeSettings settings, Arguments given) =>
        ulong.TryParse(given["--from"] ?? "1", CultureInfo.InvariantCulture, out var first) && first > 0
            ? Hardening
                .Apply()
                .Then(_ =>
                    Follow(settings, first, entry =>
                        Console.Out.WriteLine(given["--json"] is null ? Line(entry) : Json(entry).ToJsonString())
                    )
                )
            : Arguments.Misuse("--from is the number of an entry");

    public static Outcome<Done> Follow(NodeSettings settings, ulong first, Action<AuditEntry> take) =>
        settings.Directory.Interlock.WhileStopped(() => Read(settings, first, take));

    private static Outcome<Done> Read(NodeSettings settings, ulong first, Action<AuditEntry> take)
    {
        if (!NodeVault.Open(settings).Is(out var opened, out var refusal))
            return refusal;
        using var vault = opened;

        for (AuditChain? chain = null; (chain?.Number + 1 ?? first) is var next && next <= vault.Trail.Kept.Number; )
        {
            if (!vault.Trail.Read(next, PageBytes).Is(out var batches, out refusal))
                return refusal;
            if (batches is not [{ Entries: [var oldest, ..] }, ..])
                return new Refusal(RefusalCode.AuditTruncated, $"entry {next} is missing");
            if (!AuditEntry.Parse(oldest.Span).Is(out var start, out refusal))
                return refusal;
            chain ??= vault.ChainBefore(start);
            foreach (var batch in batches)
            {
                if (!batch.Follow(chain).Is(out var entries, out refusal))
                    return refusal;
                foreach (var entry in entries.Where(entry => entry.Number >= first))
                    take(entry);
            }
        }

        return default(Done);
    }

    private static string Line(AuditEntry entry) =>
        $"{entry.Number} {UtcTime.Format(entry.Time)} {entry.Action} {entry.Outcome} {(entry.Request == default ? "" : $"{entry.Request} ")}{entry.Subject}".TrimEnd();

    private static JsonObject Json(AuditEntry entry) =>
        new()
        {
            ["number"] = entry.Number,
            ["time"] = UtcTime.Format(entry.Time),
            ["action"] = entry.Action,
            ["outcome"] = entry.Outcome,
            ["key"] = entry.Key.ToString(),
            ["instruction"] = entry.Request.ToString(),
            ["devices"] = new JsonArray([.. entry.Approvals.Select(device => (JsonNode)device.ToString())]),
            ["subject"] = entry.Subject,
        };
}

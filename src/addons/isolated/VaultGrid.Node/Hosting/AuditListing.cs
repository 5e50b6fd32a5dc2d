using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Model.Json;

namespace VaultGrid.Node;

/// <summary>Verifies the node's audit log and lists it. That opens the store, so it takes a turn of the inner part.</summary>
internal static class AuditListing
{
    public static Outcome<Done> Print(NodeSettings settings, Arguments given) =>
        ulong.TryParse(given["--from"] ?? "1", CultureInfo.InvariantCulture, out var first) && first > 0
            ? Hardening
                .Apply()
                .Then(_ =>
                    Follow(
                        settings,
                        first,
                        entry => Console.Out.WriteLine(given["--json"] is null ? Line(entry) : Json(entry).ToJsonString()),
                        given["--folder"]
                    )
                )
            : Arguments.Misuse("--from is the number of an entry");

    /// <summary>Gives every entry that verifies, also behind a damaged place; the first such place is the refusal.</summary>
    /// <param name="settings">The node's.</param>
    /// <param name="first">The first entry that is wanted.</param>
    /// <param name="take">Gets them in order.</param>
    /// <param name="folder">A folder that was set aside or moved away, in place of the node's log.</param>
    public static Outcome<Done> Follow(NodeSettings settings, ulong first, Action<AuditEntry> take, string? folder = null) =>
        settings.Directory.Interlock.WhileStopped(() => Verify(settings, first, take, folder));

    private static Outcome<Done> Verify(NodeSettings settings, ulong first, Action<AuditEntry> take, string? folder)
    {
        if (!NodeVault.Open(settings).Is(out var opened, out var refusal))
            return refusal;
        using var vault = opened;
        var (log, mark) = (vault.AuditLog, folder is null ? vault.State.Audit : AuditMark.None);
        var folders = folder is null ? log.Folders.Volumes().Select(volume => volume.Path).Append(log.Folders.Live) : [folder];
        var files = folders.SelectMany(LogFolders.FilesIn).ToList();
        if (files.Count == 0)
            return new Refusal(RefusalCode.AuditTruncated, $"there is no file of an audit log in {folder ?? log.Folders.Live}");
        if (files[0].First > first)
            NodeCommand.Say($"the oldest entry here is {files[0].First}");

        var (last, hash) = (0UL, default(Hash256));
        foreach (var (_, path) in files.Skip(Math.Max(0, files.FindLastIndex(file => file.First <= first))))
        {
            var file = LogFile.Verify(path, log.PublicKey);
            foreach (var entry in file.Entries)
            {
                if (last > 0 && entry.Previous != hash && entry.Action != NodeLog.SetAsideAction)
                    refusal ??= new Refusal(RefusalCode.AuditTruncated, $"{path}: entry {entry.Number} does not follow entry {last}");
                (last, hash) = (entry.Number, AuditEntry.HashOf(entry.ToBytes()));
                if (last == mark.Number && hash != mark.Hash)
                    refusal ??= new Refusal(RefusalCode.AuditTampered, $"{path}: the sealed store knows another entry {last}");
                if (last >= first)
                    take(entry);
            }

            // Behind the store's last entry a power cut may have torn a batch.
            if (folder is not null || last < mark.Number)
                refusal ??= file.Damage;
        }

        if (last < mark.Number)
            refusal ??= new Refusal(RefusalCode.AuditTruncated, $"the log ends with entry {last}, and the store knows entry {mark.Number}");
        return refusal is null ? default(Done) : refusal;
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

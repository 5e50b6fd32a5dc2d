namespace VaultGrid.Client.Device;

/// <summary>An account's entries of a node's audit log, beside what this device remembers.</summary>
/// <param name="Entries">Oldest first, none left out between them.</param>
/// <param name="Gone">The entry before them, where the node no longer has it: it was too old, or damaged.</param>
/// <param name="Missing">What this device had done in the time of the entries and the log doesn't show, as after a restore.</param>
public sealed record OwnLog(IReadOnlyList<AuditEntry> Entries, ulong? Gone, IReadOnlyList<HistoryEntry> Missing)
{
    // The two clocks differ, and an instruction may have been under way.
    private static readonly TimeSpan Slack = TimeSpan.FromMinutes(15);

    internal static OwnLog Compare(IReadOnlyList<AuditEntry> entries, ulong? gone, IEnumerable<HistoryEntry> history)
    {
        var logged = entries.Select(entry => entry.Request.ToString()).ToHashSet();
        var missing = history
            .SkipWhile(done => !logged.Contains(done.Id) && (entries.Count == 0 || done.Time < entries[0].Time + Slack))
            .Where(done => !logged.Contains(done.Id) && IsOnEveryNode(done));
        return new OwnLog(entries, gone, [.. missing]);
    }

    // Not every holder of a key in shares takes part in a signature, and a recording is a platform's.
    private static bool IsOnEveryNode(HistoryEntry done) => done.Action != "record" && !(done.Action == "sign" && done.Where.Contains(' '));
}

using System.Globalization;

namespace VaultGrid.Client.Grains;

// Audit logs, and audits of keys.
internal static partial class Mapping
{
    public static partial AuditLogStatus ToStatus(AuditLogReport report, ClusterId cluster);

    public static partial VaultGrid.Grains.AuditProofQuery ToQuery(AuditProofQuery query);

    public static partial AuditProof ToStatus(AuditProofReport report);

    public static partial KeyAuditStatus ToStatus(KeyAuditReport report);

    public static Outcome<ulong> ToAuditPosition(PageQuery page) => Paging.From(page.After).Then<ulong>(from => (ulong)from);

    // An entry that can't be read would hide what stands around it: it fails the page, and names its place.
    public static Outcome<Page<AuditEntryStatus>> ToPage(AuditEntriesReport report)
    {
        var entries = new List<AuditEntryStatus>(report.Entries.Length);
        foreach (var entry in report.Entries)
        {
            if (!AuditEntry.Parse(entry.Entry.Span).Is(out var read, out var refusal))
                return refusal with { Detail = $"position {entry.Position}: {refusal.Detail}" };
            entries.Add(AuditEntryStatus.Of(entry.Position, entry.Chain, read, entry.Signature));
        }

        return new Page<AuditEntryStatus>(entries, report.Next?.ToString(CultureInfo.InvariantCulture));
    }
}

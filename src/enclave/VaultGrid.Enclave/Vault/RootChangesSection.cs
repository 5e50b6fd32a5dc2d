using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>The store's section with the records of <c>change-root</c>. The Roots themselves are stored with the authorities.</summary>
internal static class RootChangesSection
{
    /// <summary>Writes the records; nothing where there are none.</summary>
    public static byte[] Write(ImmutableArray<ApprovedRecord> records) =>
        records.IsEmpty ? [] : new WireWriter().List(records, ApprovedRecord.Write).ToArray();

    /// <summary>The state with the records of a section.</summary>
    public static Outcome<VaultState> Read(VaultState state, ReadOnlySpan<byte> section)
    {
        if (section.IsEmpty)
            return state;
        var reader = new WireReader(section);
        var records = reader.List(int.MaxValue, ApprovedRecord.Read);
        return reader.End("the store's changes of the Root", out var refusal, RefusalCode.StoreTampered)
            ? state with
            {
                RootChanges = [.. records],
            }
            : refusal;
    }
}

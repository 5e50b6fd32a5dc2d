using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Clusters.Synchronisation;

/// <summary>An approved record with the chain and number that it claims. Enclaves verify the claim.</summary>
internal sealed class PlacedRecord(ApprovedRecord record, RecordChain chain, Hash256? key)
{
    private ulong? _number;

    public ApprovedRecord Record => record;

    public RecordChain Chain => chain;

    /// <summary>For a key's policy or deletion, the hash of its birth record.</summary>
    public Hash256? Key => key;

    /// <summary>
    /// The document's number in its chain; 0 where it can't be read. Parsed on demand, since most policies are known everywhere.
    /// </summary>
    public ulong Number =>
        _number ??= chain switch
        {
            RecordChain.Admins or RecordChain.KeyPolicy => KeyPolicy.Parse(record.Document.Span).Is(out var policy, out _)
                ? policy.Number
                : 0,
            RecordChain.Membership => MembershipRecord.Parse(record.Document.Span).Is(out var membership, out _) ? membership.Number : 0,
            RecordChain.Root => ((ChangeRootRequest)RequestDocument.Parse(record.Request.Span).Value.Request).Number,
            RecordChain.Deletion => 1,
            _ => throw new InvalidOperationException("An unlisted chain."),
        };

    /// <summary>Null where a record belongs to no chain that is brought round, or can't be read.</summary>
    public static PlacedRecord? Of(ApprovedRecord record)
    {
        if (!RequestDocument.Parse(record.Request.Span).Is(out var document, out _))
            return null;
        return document.Request switch
        {
            ChangeAdminsRequest => new PlacedRecord(record, RecordChain.Admins, null),
            ChangeMembershipRequest => new PlacedRecord(record, RecordChain.Membership, null),
            ChangeRootRequest => new PlacedRecord(record, RecordChain.Root, null),
            DeleteKeyRequest delete => new PlacedRecord(record, RecordChain.Deletion, delete.Key),
            ChangePolicyRequest change => new PlacedRecord(record, RecordChain.KeyPolicy, change.Key),
            _ => null,
        };
    }

    /// <summary>True if this record's request was approved under the policy that another record brought into force.</summary>
    public bool IsApprovedUnder(PlacedRecord admins) =>
        RequestDocument.Parse(record.Request.Span).Value.Request.Policy == Hash256.Of("policy", admins.Record.Document.Span);

    /// <summary>True where a node with this report has not come so far.</summary>
    public bool IsMissingFrom(NodeReport report) =>
        chain switch
        {
            RecordChain.Admins => Number > report.AdminsNumber,
            RecordChain.Membership => Number > report.MembershipNumber,
            RecordChain.Root => Number > report.RootChanges + 1,
            RecordChain.KeyPolicy => report.Keys.Any(held => held.Key == key && Number > held.PolicyNumber),

            // A node that joins keeps in mind which names are taken; one that is held can't destroy anything yet.
            RecordChain.Deletion => report.MembershipNumber == 0
                || (report.Phase != NodeReport.Held && report.Keys.Any(held => held.Key == key)),
            _ => throw new InvalidOperationException("An unlisted chain."),
        };
}

/// <summary>The chains of approved records, in the order in which enclaves list and learn them: administrators approve the rest.</summary>
internal enum RecordChain
{
    Admins,
    Membership,
    Root,
    Deletion,
    KeyPolicy,
}

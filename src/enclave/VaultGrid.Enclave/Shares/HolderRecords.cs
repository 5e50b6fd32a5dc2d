namespace VaultGrid.Enclave;

/// <summary>
/// Whether other holders of a key carried an approved action out while it counted: an approval's expiry binds the act, not a holder's
/// learning of it later. The witnesses are devices that this enclave knows as holders, more of them than can lie.
/// </summary>
internal sealed class HolderRecords(RecordCheck records)
{
    /// <summary>Checks what came beside the request.</summary>
    /// <param name="document">The request.</param>
    /// <param name="call">The call, with the records as its document.</param>
    /// <param name="part">What this enclave has of the key.</param>
    /// <param name="state">Administrators and authorities.</param>
    /// <returns>The record of one of them; <c>approval.quorum</c>.</returns>
    public Outcome<ApprovedRecord> Check(RequestDocument document, PerformCall call, Share part, VaultState state)
    {
        if (!CarriedOut.Read(call).Is(out var brought, out var refusal))
            return refusal;
        var known = new Dictionary<KeyHolder, ApprovedRecord>();
        foreach (var record in brought)
        {
            if (
                !records.Verify(record, document, state.Admins!, state, ofAnyCluster: true).Is(out var witness, out _)
                || witness.Identity.Node is not { } node
            )
                continue;
            var holder = new KeyHolder(node, new Hash256(witness.Key.SpkiHash.Span));
            if (part.Holders.Contains(holder))
                known.TryAdd(holder, record);
        }

        return known.Count > part.Key.Parameters.Faulty
            ? known.Values.First()
            : new Refusal(
                RefusalCode.ApprovalQuorum,
                $"{known.Count} of the holders that this enclave knows show that they did this in time; it takes {part.Key.Parameters.Faulty + 1}"
            );
    }
}

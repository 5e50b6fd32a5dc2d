namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// The last change of policy that a restore carries beyond its backup. Approvals show that a quorum once wanted a change, and only its
/// witness that it took effect. The change names the policy that it replaces, so its witness answers for those before.
/// </summary>
/// <param name="Requests">The hashes of the requests of all carried changes.</param>
/// <param name="Witness">Null where the witness is no device of a cluster that was asked for the change.</param>
/// <param name="IsWitnessInBackup">True where the witness holds a share of the version that was backed up.</param>
public sealed record CarriedChange(IReadOnlyList<Hash256> Requests, KeyHolder? Witness, bool IsWitnessInBackup)
{
    /// <summary>Null where the evidence ends with the backup's own policy. Signatures are <see cref="SharedRestore"/>'s to check.</summary>
    public static CarriedChange? Of(KeyEvidence evidence, ShareBackup backup)
    {
        ArgumentNullException.ThrowIfNull(evidence);
        ArgumentNullException.ThrowIfNull(backup);
        if (evidence.Changes is not [.., var last] || evidence.PolicyHash == backup.Policy)
            return null;
        var backedUp = backup.Policy is { } policy ? evidence.UpTo(policy) : null;
        var requests = evidence.Changes.Skip(backedUp?.Changes.Count ?? 0).Select(change => Hash256.Sha256(change.Request.Span)).ToList();
        return
            last.WitnessDevice() is { } witness
            && RequestDocument.Parse(last.Request.Span).Is(out var asked, out _)
            && asked.Request.IsFor(witness.Node.Cluster)
            ? new(requests, witness, backup.Certified.Version.Holders.Contains(witness))
            : new(requests, Witness: null, IsWitnessInBackup: false);
    }

    /// <summary>True where this device key is the witness's.</summary>
    public bool IsWitnessedBy(Hash256? device) => Witness is not null && Witness.Device == device;
}

namespace VaultGrid.Client;

/// <summary>
/// An entry of the merged audit log: exactly what its enclave wrote, from which its bytes can be put together again, and where it stands.
/// </summary>
public sealed record AuditEntryStatus
{
    /// <summary>Its place in the merged log, from 0.</summary>
    public required ulong Position { get; init; }

    /// <summary>Whose log it is in: SHA-256 of the enclave's device key.</summary>
    public required Hash256 Chain { get; init; }

    /// <summary>The enclave's node.</summary>
    public required NodeId Node { get; init; }

    /// <summary>Its place in the enclave's own log, from 1.</summary>
    public required ulong Number { get; init; }

    /// <summary>The hash of the entry before it there.</summary>
    public required Hash256 Previous { get; init; }

    /// <summary>When.</summary>
    public required DateTimeOffset Time { get; init; }

    /// <summary>Which change of the enclave's store it tells of; 0 for none.</summary>
    public required ulong Step { get; init; }

    /// <summary>What was asked for.</summary>
    public required string Action { get; init; }

    /// <summary><c>done</c>, or the refusal's code.</summary>
    public required string Outcome { get; init; }

    /// <summary>The hash of the key's creation record.</summary>
    public Hash256? Key { get; init; }

    /// <summary>The hash of the approved request.</summary>
    public Hash256? Request { get; init; }

    /// <summary>SHA-256 of each approving administrator's certificate.</summary>
    public required IReadOnlyList<Hash256> Approvals { get; init; }

    /// <summary>What else there is to say.</summary>
    public required string Subject { get; init; }

    /// <summary>The device key's signature over the enclave's log up to here, where the entry ends a batch.</summary>
    public ReadOnlyMemory<byte>? Signature { get; init; }

    /// <summary>Tells an entry.</summary>
    public static AuditEntryStatus Of(ulong position, Hash256 chain, AuditEntry entry, ReadOnlyMemory<byte> signature)
    {
        ArgumentNullException.ThrowIfNull(entry);
        return AuditEntryMapping.ToStatus(entry, position, chain, signature.IsEmpty ? default(ReadOnlyMemory<byte>?) : signature);
    }

    /// <summary>The entry as its enclave wrote it; its bytes are what is hashed and signed.</summary>
    public AuditEntry ToEntry() => AuditEntryMapping.ToEntry(this);
}

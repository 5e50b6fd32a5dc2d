using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Asks for the documents by which a client gets from its pins to the cluster's devices.</summary>
public sealed record ClusterHistoryCall : EnclaveCall<ClusterHistory>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.ClusterHistory;

    /// <inheritdoc/>
    public override void Write(WireWriter writer) { }

    /// <inheritdoc/>
    public override ClusterHistory ReadAnswer(ref WireReader reader) => ClusterHistory.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static ClusterHistoryCall Read(ref WireReader reader) => new();
}

/// <summary>A cluster's administrators and members, from the first on.</summary>
/// <param name="Policies">The administrators' policies that were given at provisioning, canonical bytes.</param>
/// <param name="Records">The approved changes of administrators since, and of members.</param>
public sealed record ClusterHistory(IReadOnlyList<ReadOnlyMemory<byte>> Policies, IReadOnlyList<ApprovedRecord> Records)
{
    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, ClusterHistory history)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(history);
        writer.List(history.Policies, (to, policy) => to.Bytes(policy.Span)).List(history.Records, ApprovedRecord.Write);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static ClusterHistory Read(ref WireReader reader) =>
        new(
            reader.List(EnclaveLimits.Records, (ref WireReader from) => from.Memory(EnclaveLimits.Document)),
            reader.List(EnclaveLimits.Records, ApprovedRecord.Read)
        );
}

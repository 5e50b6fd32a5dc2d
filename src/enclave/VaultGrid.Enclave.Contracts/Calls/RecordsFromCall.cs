using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// Asks for the approved records that the enclave holds, part by part: the administrators' policies, the memberships, and its keys'
/// policies. The next part begins behind the records that have come; the last is the one with which all have.
/// </summary>
/// <param name="From">How many have come.</param>
public sealed record RecordsFromCall(uint From) : EnclaveCall<RecordsPart>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.RecordsFrom;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.U32(From);
    }

    /// <inheritdoc/>
    public override RecordsPart ReadAnswer(ref WireReader reader) => RecordsPart.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static RecordsFromCall Read(ref WireReader reader) => new(reader.U32());
}

/// <summary>Some of the approved records that an enclave holds.</summary>
/// <param name="Records">The records, each chain in order; none behind the last.</param>
/// <param name="Total">How many there are.</param>
public sealed record RecordsPart(IReadOnlyList<ApprovedRecord> Records, uint Total)
{
    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, RecordsPart part)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(part);
        writer.List(part.Records, ApprovedRecord.Write).U32(part.Total);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static RecordsPart Read(ref WireReader reader) => new(reader.List(EnclaveLimits.Records, ApprovedRecord.Read), reader.U32());
}

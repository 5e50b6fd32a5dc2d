using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// The document beside an approved replacement or deletion (<see cref="PerformCall.Document"/>) for a holder that was away until the
/// request had run out: what other holders signed when they carried it out. More of them than can lie show that it took effect in time.
/// </summary>
public static class CarriedOut
{
    /// <summary>Writes it: of each record time, certificate and signature, since request and approvals come with the call.</summary>
    /// <param name="records">What holders answered to the request, when it was made or since (<see cref="Performed.Recorded"/>).</param>
    public static byte[] Write(IReadOnlyList<ApprovedRecord> records)
    {
        ArgumentNullException.ThrowIfNull(records);
        return new WireWriter()
            .List(records, (writer, record) => writer.Time(record.Time).Bytes(record.Witness.Span).Bytes(record.Signature.Span))
            .ToArray();
    }

    /// <summary>Reads what <see cref="Write"/> wrote. Nothing is verified.</summary>
    /// <param name="call">The call that it came with.</param>
    public static Outcome<ApprovedRecord[]> Read(PerformCall call)
    {
        ArgumentNullException.ThrowIfNull(call);
        var reader = new WireReader(call.Document.Span);
        var records = reader.List(HolderSet.Limit, (ref WireReader from) =>
            new ApprovedRecord(
                call.Request,
                call.Approvals,
                default,
                from.Time(),
                from.Memory(EnclaveLimits.Certificate),
                from.Memory(EnclaveLimits.Statement)
            )
        );
        return reader.End("the records of other holders", out var refusal) ? records.ToArray() : refusal;
    }
}

using VaultGrid.Model.Wire;

namespace VaultGrid.Client;

/// <summary>How a shared key was made, checked against the key's hash.</summary>
/// <param name="Request">The request that made it.</param>
/// <param name="Record">The bytes of its creation record.</param>
internal sealed record CreationEvidence(Request Request, ReadOnlyMemory<byte> Record)
{
    // Evidence begins with the approved record of the creation: request, approvals, creation record. Its type is in a package of enclaves.
    public static Outcome<CreationEvidence> In(SharedKeyEvidence told, Hash256 key)
    {
        var reader = new WireReader(told.Evidence.Span);
        var request = reader.Bytes(told.Evidence.Length);
        _ = reader.List(Approval.Limit, Approval.Read);
        var record = reader.Bytes(told.Evidence.Length);
        return
            BirthRecord.Parse(record).Is(out var birth, out _)
            && birth.Hash() == key
            && RequestDocument.Parse(request).Is(out var document, out _)
            && document.Hash == birth.Request
            && document.Request is ISharedKeyBirth
            ? new CreationEvidence(document.Request, record.ToArray())
            : Unverified.Because($"the grid doesn't show the request that made the key {key}");
    }
}

using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>An administrator's approval of a change that removes payees.</summary>
/// <param name="Request">The canonical bytes of the request that was approved.</param>
/// <param name="Approval">The approval.</param>
public sealed record RemovalApproval(ReadOnlyMemory<byte> Request, Approval Approval)
{
    private const int MaxRequestBytes = 16 * 1024;

    internal static void Write(WireWriter writer, RemovalApproval given) =>
        Approval.Write(writer.Bytes(given.Request.Span), given.Approval);

    internal static RemovalApproval Read(ref WireReader reader) => new(reader.Bytes(MaxRequestBytes).ToArray(), Approval.Read(ref reader));
}

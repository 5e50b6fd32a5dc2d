using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// What became of a shared key at one holder besides its version (<see cref="ShareStatement"/>): for a silo that did not coordinate it.
/// </summary>
/// <param name="Node">Who says it.</param>
/// <param name="Key">The key hash.</param>
/// <param name="Policy">The hash of the policy in force.</param>
/// <param name="PolicyNumber">That policy's number.</param>
/// <param name="Records">
/// The approved requests that still bear on the shares, such as replacements, the oldest first; or the deletion.
/// </param>
/// <param name="Ceremony">The hash of the plan of the refresh or resharing that binds the holder; zeros where none does.</param>
/// <param name="Dealers">The places of the dealers whose version it has sealed there; empty before that, and after a restart.</param>
public sealed record HoldingStatement(
    NodeId Node,
    Hash256 Key,
    Hash256 Policy,
    ulong PolicyNumber,
    IReadOnlyList<ApprovedRecord> Records,
    Hash256 Ceremony,
    ReadOnlyMemory<byte> Dealers
)
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/holding-statement\0"u8;

    /// <summary>The bytes that the device key signs.</summary>
    public byte[] ToBytes() =>
        new WireWriter()
            .Fixed(Tag)
            .Node(Node)
            .Hash(Key)
            .Hash(Policy)
            .U64(PolicyNumber)
            .List(Records, ApprovedRecord.Write)
            .Hash(Ceremony)
            .Bytes(Dealers.Span)
            .ToArray();

    /// <summary>Reads a statement; its signature is the caller's to check.</summary>
    public static Outcome<HoldingStatement> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var statement = new HoldingStatement(
            reader.NodeId(),
            reader.Hash(),
            reader.Hash(),
            reader.U64(),
            reader.List(EnclaveLimits.Records, ApprovedRecord.Read),
            reader.Hash(),
            reader.Memory(HolderSet.Limit)
        );
        return reader.End("a holder's statement about a key", out var refusal) ? statement : refusal;
    }
}

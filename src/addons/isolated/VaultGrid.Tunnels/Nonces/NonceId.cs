namespace VaultGrid.Tunnels;

/// <summary>One nonce of a node: its batch's number, and its place there.</summary>
public readonly record struct NonceId(uint Batch, uint Index) : IWired<NonceId>
{
    public static NonceId Read(ref WireReader reader) => new(reader.U32(), reader.U32());

    public void Write(WireWriter writer) => writer.U32(Batch).U32(Index);
}

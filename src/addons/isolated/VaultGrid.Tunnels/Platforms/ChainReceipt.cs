namespace VaultGrid.Tunnels;

/// <summary>
/// What a platform says of a transaction that it brought to a chain: <c>pending</c>, <c>included</c>, <c>final</c> or <c>reverted</c>, and
/// the block (0 for none).
/// </summary>
public sealed record ChainReceipt(string Transaction, string Stage, ulong Block) : IWired<ChainReceipt>
{
    public const string Pending = "pending";

    public static ChainReceipt Read(ref WireReader reader) => new(reader.Sentence(), reader.Name(), reader.U64());

    public void Write(WireWriter writer) => writer.Sentence(Transaction).Text(Stage).U64(Block);
}

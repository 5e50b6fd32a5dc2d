namespace VaultGrid.Node;

/// <summary>What the inner part leaves in the mailbox: its health (an empty fault is none), and something for each platform.</summary>
internal sealed record CycleResult(string Fault, uint LamportKeys, IReadOnlyList<Delivery> Deliveries) : IWired<CycleResult>
{
    public static CycleResult Read(ref WireReader reader) =>
        new(reader.Sentence(), reader.U32(), reader.All<Delivery>(NodeDirectory.PlatformLimit));

    public void Write(WireWriter writer) => writer.Sentence(Fault).U32(LamportKeys).All(Deliveries);
}

namespace VaultGrid.Node;

/// <summary>What the inner part leaves in the mailbox: its health (an empty fault is none), and something for each platform.</summary>
internal sealed record CycleResult(string Fault, uint LamportKeys, IReadOnlyList<Delivery> Deliveries) : IWired<CycleResult>
{
    /// <summary>Null where the cycle failed, or was one of 0.2.0.</summary>
    public NodeHealth? Health { get; init; }

    public static CycleResult Read(ref WireReader reader) =>
        new(reader.Sentence(), reader.U32(), reader.All<Delivery>(NodeDirectory.PlatformLimit))
        {
            Health = reader.AtEnd ? null : NodeHealth.Read(ref reader),
        };

    public void Write(WireWriter writer)
    {
        writer.Sentence(Fault).U32(LamportKeys).All(Deliveries);
        Health?.Write(writer);
    }
}

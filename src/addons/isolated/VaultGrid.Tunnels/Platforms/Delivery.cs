namespace VaultGrid.Tunnels;

/// <summary>
/// What a cycle gave for one platform: answers, the number of its oldest batch that the node still knows, perhaps a new one.
/// </summary>
public sealed record Delivery(Hash256 Platform, IReadOnlyList<SealedAnswer> Answers, uint OldestBatch = 0, NonceBatch? Batch = null)
    : IWired<Delivery>
{
    public static Delivery Read(ref WireReader reader) =>
        new(reader.Hash(), reader.All<SealedAnswer>(Parcel.Limit), reader.U32(), reader.Optional<NonceBatch>());

    public void Write(WireWriter writer) => writer.Hash(Platform).All(Answers).U32(OldestBatch).Optional(Batch);
}

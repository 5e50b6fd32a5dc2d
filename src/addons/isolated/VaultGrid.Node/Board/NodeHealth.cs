namespace VaultGrid.Node;

/// <summary>What a cycle that ran to its end tells of the node.</summary>
/// <param name="Mark">How far the store has come.</param>
/// <param name="OldestBatch">No nonce of an earlier batch opens anything, for any platform.</param>
/// <param name="Time">The inner part's clock.</param>
/// <param name="ClockSkew">How far that is ahead; zero while it is right within <see cref="NodeClock.Tolerance"/>.</param>
/// <param name="SetAside">How many logs are set aside in <c>inner/</c>.</param>
/// <param name="LamportGeneration">How often the Lamport keys were renewed.</param>
/// <param name="RestoredAt">When the store last went on as a backup.</param>
/// <param name="IsStart">True where the cycle had no work, as the first after the switch has started.</param>
internal sealed record NodeHealth(
    NodeMark Mark,
    uint OldestBatch,
    DateTimeOffset Time,
    TimeSpan ClockSkew,
    uint SetAside,
    uint LamportGeneration,
    DateTimeOffset? RestoredAt,
    bool IsStart
) : IWired<NodeHealth>
{
    public static NodeHealth Read(ref WireReader reader) =>
        new(
            NodeMark.Read(ref reader),
            reader.U32(),
            reader.Time(),
            reader.Seconds(),
            reader.U32(),
            reader.U32(),
            reader.OptionalTime(),
            reader.Flag()
        );

    public void Write(WireWriter writer) =>
        writer
            .Put(Mark)
            .U32(OldestBatch)
            .Time(Time)
            .Seconds(ClockSkew)
            .U32(SetAside)
            .U32(LamportGeneration)
            .OptionalTime(RestoredAt)
            .Flag(IsStart);
}

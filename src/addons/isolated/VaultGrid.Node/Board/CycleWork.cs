namespace VaultGrid.Node;

/// <summary>What the outer part leaves in the mailbox. That of 0.2.0 ends behind the parcels.</summary>
/// <param name="Parcels">One of each platform that answered.</param>
/// <param name="Marks">The latest mark that each of them has, unverified.</param>
/// <param name="ClockSkew">How far the inner part's clock is ahead of the nearest platform's; null where none told its time.</param>
internal sealed record CycleWork(IReadOnlyList<Parcel> Parcels, IReadOnlyList<NodeMark> Marks, TimeSpan? ClockSkew) : IWired<CycleWork>
{
    public static readonly CycleWork None = new([], [], null);

    public static CycleWork Read(ref WireReader reader)
    {
        var parcels = reader.All<Parcel>(NodeDirectory.PlatformLimit);
        return reader.AtEnd
            ? new(parcels, [], null)
            : new(parcels, reader.All<NodeMark>(NodeDirectory.PlatformLimit), reader.Flag() ? reader.Seconds() : null);
    }

    public void Write(WireWriter writer)
    {
        writer.All(Parcels).All(Marks).Flag(ClockSkew is not null);
        if (ClockSkew is { } skew)
            writer.Seconds(skew);
    }
}

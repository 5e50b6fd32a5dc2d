namespace VaultGrid.Tunnels;

/// <summary>What one node knows of how a key is stored.</summary>
/// <param name="Allowance">Its part of the totals. A holder of a share has 1/(n - f) of that.</param>
/// <param name="Copies">The accounts at other nodes that it knows to have had a copy, without revisions.</param>
/// <param name="FormerHolders">The nodes whose shares were repaired onto others.</param>
public sealed record KeyStorage(Allowance Allowance, IReadOnlyList<Target> Copies, IReadOnlyList<ShareHolder> FormerHolders)
    : IWired<KeyStorage>
{
    /// <summary>The most items of each list.</summary>
    public const int Limit = 32;

    /// <summary>Of a key that is where it was made, and nowhere else.</summary>
    public static KeyStorage Original { get; } = new(Allowance.Whole, [], []);

    public static KeyStorage Read(ref WireReader reader) =>
        new(Allowance.Read(ref reader), reader.All<Target>(Limit), reader.All<ShareHolder>(Limit));

    public void Write(WireWriter writer) => writer.Put(Allowance).All(Copies).All(FormerHolders);
}

/// <summary>A node, and the number of the share that it has or had, from 1.</summary>
public sealed record ShareHolder(Hash256 Node, byte Share) : IWired<ShareHolder>
{
    public static IEnumerable<ShareHolder> Of(KeyView key) => key.Holders.Select((node, place) => new ShareHolder(node, (byte)(place + 1)));

    public static ShareHolder Read(ref WireReader reader) => new(reader.Hash(), reader.U8());

    public void Write(WireWriter writer) => writer.Hash(Node).U8(Share);
}

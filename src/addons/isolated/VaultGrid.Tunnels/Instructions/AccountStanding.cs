namespace VaultGrid.Tunnels;

/// <summary>What a user should know of an account before changing its devices.</summary>
/// <param name="WantedQuorum">
/// The quorum that was approved last. It is above the one in force while too few devices have shown their keys.
/// </param>
/// <param name="Unseen">The numbers of the devices that have not shown the node their keys in the last 7 days.</param>
/// <param name="Copies">The accounts at other nodes to which keys were copied from this one, or from which they came.</param>
public sealed record AccountStanding(int WantedQuorum, IReadOnlyList<uint> Unseen, IReadOnlyList<Target> Copies) : IWired<AccountStanding>
{
    /// <summary>The most accounts in <see cref="Copies"/>.</summary>
    public const int CopyLimit = 256;

    public static AccountStanding Read(ref WireReader reader) =>
        new((int)reader.U32(), reader.List(DeviceSet.Limit, (ref from) => from.U32()), reader.All<Target>(CopyLimit));

    public void Write(WireWriter writer) => writer.U32((uint)WantedQuorum).List(Unseen, (to, number) => to.U32(number)).All(Copies);
}

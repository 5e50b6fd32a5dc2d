namespace VaultGrid.Tunnels;

/// <summary>
/// What devices approve: a command, the nodes that are to carry it out, and until when. Sent again, it has the same result and no second
/// effect.
/// </summary>
public sealed record Instruction(IReadOnlyList<Target> Targets, DateTimeOffset Expires, UserCommand Command) : IWired<Instruction>
{
    /// <summary>The most nodes that one names.</summary>
    public const int NodeLimit = 7;

    public Hash256 Hash => Hash256.Of("remote-instruction", this.ToBytes());

    /// <summary>What an approving device signs.</summary>
    public byte[] ApprovalStatement => Tagged.Statement("remote-approve", Hash.ToArray());

    /// <summary>True where it is for just these nodes, in this order.</summary>
    public bool IsFor(IEnumerable<PublicIdentity> nodes) =>
        Targets.Select(target => target.Node).SequenceEqual(nodes.Select(node => node.Id));

    public static Instruction Read(ref WireReader reader)
    {
        var targets = reader.All<Target>(NodeLimit);
        if (targets.Count == 0 || targets.DistinctBy(target => target.Node).Count() != targets.Count)
            reader.Fail("it names no node, or one twice");
        return new(targets, reader.Time(), UserCommand.Read(ref reader));
    }

    public void Write(WireWriter writer) => writer.All(Targets).Time(Expires).Put(Command);
}

/// <summary>
/// A user's account at a node as the device last saw it. A change holds for that revision alone, so none that was held back undoes a later
/// one.
/// </summary>
public sealed record Target(Hash256 Node, Hash256 Account, uint Revision) : IWired<Target>
{
    public static Target Read(ref WireReader reader) => new(reader.Hash(), reader.Hash(), reader.U32());

    public void Write(WireWriter writer) => writer.Hash(Node).Hash(Account).U32(Revision);
}

namespace VaultGrid.Tunnels;

/// <summary>
/// How far a node has come, under its own signature. Platforms keep the latest: a node that is shown one beyond its store knows that the
/// store was put back (Tunnels/SPEC.md, "Restores").
/// </summary>
/// <param name="LamportKey">The number of its next Lamport key.</param>
/// <param name="Cycle">How many cycles with work it has run.</param>
/// <param name="Signature">Ed25519, by the inner part.</param>
public sealed record NodeMark(uint LamportKey, uint Cycle, byte[] Signature) : IWired<NodeMark>
{
    public static NodeMark Sign(SecretIdentity node, uint lamportKey, uint cycle) =>
        new(lamportKey, cycle, node.Sign(Statement(lamportKey, cycle)));

    public static NodeMark Read(ref WireReader reader) => new(reader.U32(), reader.U32(), reader.Fixed(Ed25519.SignatureLength).ToArray());

    public void Write(WireWriter writer) => writer.U32(LamportKey).U32(Cycle).Fixed(Signature);

    public bool IsSignedBy(PublicIdentity node) => node.Verifies(Statement(LamportKey, Cycle), Signature);

    public bool IsBeyond(uint lamportKey, uint cycle) => LamportKey > lamportKey || (LamportKey == lamportKey && Cycle > cycle);

    private static byte[] Statement(uint lamportKey, uint cycle) =>
        Tagged.Statement("remote-mark", new WireWriter().U32(lamportKey).U32(cycle).Written);
}

/// <summary>A platform's answer to <see cref="PlatformCall.Witness"/>: the latest mark that it has of the node, and its own time.</summary>
public sealed record Testimony(NodeMark? Mark, DateTimeOffset Time) : IWired<Testimony>
{
    public static Testimony Read(ref WireReader reader) => new(reader.Optional<NodeMark>(), reader.Time());

    public void Write(WireWriter writer) => writer.Optional(Mark).Time(Time);
}

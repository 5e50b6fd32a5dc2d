namespace VaultGrid.Tunnels;

/// <summary>
/// What a platform says of a node: its stock of nonces, the requests under way, and what ails it (empty for nothing). Its word, no proof.
/// </summary>
public sealed record NodeStanding(string Name, Hash256 Node, uint Nonces, uint Waiting, string Fault) : IWired<NodeStanding>
{
    public static NodeStanding Read(ref WireReader reader) =>
        new(reader.Name(), reader.Hash(), reader.U32(), reader.U32(), reader.Sentence());

    public void Write(WireWriter writer) => writer.Text(Name).Hash(Node).U32(Nonces).U32(Waiting).Sentence(Fault);
}

namespace VaultGrid.Tunnels;

/// <summary>
/// What an envelope holds: what its sender calls itself, a proposal, and for keys in shares what the other nodes have said.
/// </summary>
public sealed record Order(string Sender, Proposal Proposal, byte[] Round) : IWired<Order>
{
    public static Order Read(ref WireReader reader) => new(reader.Name(), Proposal.Read(ref reader), reader.Rest().ToArray());

    public void Write(WireWriter writer) => writer.Text(Sender).Put(Proposal).Fixed(Round);
}

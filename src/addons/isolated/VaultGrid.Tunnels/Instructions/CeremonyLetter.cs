namespace VaultGrid.Tunnels;

/// <summary>
/// A message of a key generation, which the device carries between holders: signed for all (<c>To</c> is 0), or a share sealed for one.
/// </summary>
public sealed record CeremonyLetter(byte From, byte To, byte Kind, byte[] Body) : IWired<CeremonyLetter>
{
    public static CeremonyLetter Read(ref WireReader reader) => new(reader.U8(), reader.U8(), reader.U8(), reader.Bytes(4096).ToArray());

    public void Write(WireWriter writer) => writer.U8(From).U8(To).U8(Kind).Bytes(Body);
}

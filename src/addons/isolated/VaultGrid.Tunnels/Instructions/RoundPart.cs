namespace VaultGrid.Tunnels;

/// <summary>
/// What a round of FROST carries for one <see cref="FrostPart"/>: a commitment, a signing package or a signature share. Or a piece of a
/// letter in an <see cref="EcdsaExchange"/>.
/// </summary>
public sealed record RoundPart(byte[] Bytes) : IWired<RoundPart>
{
    public static RoundPart Read(ref WireReader reader) => new(reader.Bytes(Envelope.ContentLimit).ToArray());

    public static byte[] Join(IEnumerable<byte[]> parts) =>
        new Several<RoundPart>([.. parts.Select(bytes => new RoundPart(bytes))]).ToBytes();

    /// <summary>Reads a round of exactly <paramref name="count"/> parts, each with its place.</summary>
    public static Outcome<T[]> Split<T>(byte[] round, int count, Func<byte[], int, Outcome<T>> read)
        where T : notnull
    {
        if (!Wired.Parse<Several<RoundPart>>(round).Is(out var parts, out var refusal))
            return refusal;
        if (parts.Items.Count != count)
            return new Refusal(RefusalCode.SessionMismatch, $"the round is for {parts.Items.Count} signatures instead of {count}");
        var values = new T[count];
        foreach (var (place, part) in parts.Items.Index())
        {
            if (!read(part.Bytes, place).Is(out var value, out refusal))
                return refusal;
            values[place] = value;
        }

        return values;
    }

    public void Write(WireWriter writer) => writer.Bytes(Bytes);
}

namespace VaultGrid.Tunnels;

/// <summary>What a platform or a node answers: bytes, or a refusal.</summary>
public sealed record Reply(Outcome<byte[]> Outcome) : IWired<Reply>
{
    public static Reply Read(ref WireReader reader)
    {
        if (reader.Flag())
            return new(reader.Rest().ToArray());
        if (!RefusalCodes.TryParse(reader.Text(64), out var code))
            reader.Fail("its refusal is unknown to this version");
        return new(new Refusal(code, reader.Sentence()));
    }

    public void Write(WireWriter writer) =>
        _ = Outcome.Is(out var bytes, out var refusal)
            ? writer.Flag(true).Fixed(bytes)
            : writer.Flag(false).Text(refusal.Code.Name()).Sentence(refusal.Detail);
}

namespace VaultGrid.Node;

/// <summary>A copy on its way. The device carries it and can change nothing: the box around the seed covers the rest.</summary>
internal sealed record Consignment(KeyView View, KeyRules? Rules, Grant Grant, byte[] Box) : IWired<Consignment>
{
    public static Consignment Read(ref WireReader reader) =>
        new(KeyView.Read(ref reader), reader.Optional<KeyRules>(), Grant.Read(ref reader), reader.Bytes(KeyBox.Limit).ToArray());

    public void Write(WireWriter writer) => writer.Put(View).Optional(Rules).Put(Grant).Bytes(Box);

    public Hash256 ContextOf(Hash256 instruction) =>
        Hash256.Of("remote-copy", new WireWriter().Hash(instruction).Put(this with { Box = [] }).Written);
}

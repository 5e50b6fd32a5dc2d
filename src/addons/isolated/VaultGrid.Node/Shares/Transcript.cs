namespace VaultGrid.Node;

/// <summary>A few messages, by their number and their hash. The default is that of none.</summary>
internal readonly record struct Transcript(byte Count, Hash256 Hash)
{
    public const int Length = 1 + Hash256.Length;

    public static Transcript Of(IEnumerable<byte[]> messages) =>
        messages.Aggregate(default(Transcript), (before, message) =>
            new((byte)(before.Count + 1), Hash256.Of("remote-transcript", new WireWriter().Hash(before.Hash).Bytes(message).Written))
        );

    public static Transcript Read(ReadOnlySpan<byte> bytes) => new(bytes[0], new Hash256(bytes[1..Length]));

    /// <summary>True where its messages are the first of these.</summary>
    public bool Begins(IEnumerable<byte[]> messages) => Of(messages.Take(Count)) == this;

    public void Write(Span<byte> bytes)
    {
        bytes[0] = Count;
        Hash.AsSpan().CopyTo(bytes[1..]);
    }
}

namespace VaultGrid.Tunnels;

/// <summary>A message that is a list.</summary>
public sealed record Several<T>(IReadOnlyList<T> Items) : IWired<Several<T>>
    where T : IWired<T>
{
    private const int Limit = 1024;

    static Several<T> IWired<Several<T>>.Read(ref WireReader reader) => new(reader.All<T>(Limit));

    public void Write(WireWriter writer) => writer.All(Items);
}

namespace VaultGrid.Tunnels;

/// <summary>A value with one binary encoding (SPEC.md).</summary>
public interface IWired<TSelf>
    where TSelf : IWired<TSelf>
{
    /// <summary>Reads one value. Where the reader has failed afterwards, the value means nothing.</summary>
    static abstract TSelf Read(ref WireReader reader);

    void Write(WireWriter writer);
}

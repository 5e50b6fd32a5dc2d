namespace VaultGrid.Cli.Keys;

/// <summary>A key that is to be moved, as its request needs it.</summary>
internal abstract class OldKey : IDisposable
{
    public required ExtendedPublicKey Account { get; init; }

    /// <summary>The account's path in the old key or wallet.</summary>
    public required DerivationPath Path { get; init; }

    /// <summary>The nodes that touch the key; the last deals.</summary>
    public required IReadOnlyList<NodeId> Exporters { get; init; }

    /// <summary>The clusters that hold it now.</summary>
    public IReadOnlyList<ClusterId> Clusters { get; init; } = [];

    /// <summary>Its kind and policy; null for a key from outside.</summary>
    public AccountKey? InGrid { get; init; }

    /// <summary>Where the new key may sign unless the command says otherwise.</summary>
    public required string[] DefaultPaths { get; init; }

    /// <summary>What the requester has to do next.</summary>
    public required string Advice { get; init; }

    public abstract ImportSource Source(IReadOnlyDictionary<NodeId, Hash256> devices);

    /// <summary>Adds what depends on all the rest of the request.</summary>
    public virtual ImportKeyRequest Complete(ImportKeyRequest request) => request;

    public virtual void Dispose() { }
}

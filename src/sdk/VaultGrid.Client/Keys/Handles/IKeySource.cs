namespace VaultGrid.Client;

/// <summary>The part of a <see cref="KeyDirectory"/> that knows one store of keys.</summary>
internal interface IKeySource
{
    IReadOnlyList<KeyCustody> Custodies { get; }

    Task<Outcome<List<KeyDescription>>> ListAsync(CancellationToken cancellationToken);

    /// <summary>The keys in use that the reference fits; none for a reference of another custody.</summary>
    Task<Outcome<List<KeyHandle>>> FindAsync(KeyReference reference, CancellationToken cancellationToken);
}

namespace VaultGrid.Client;

/// <summary>A client and the grid that it calls. Without authorities it can only make own calls on copied and dealt keys.</summary>
internal sealed record GridCaller(IVaultGrid Grid, TlsIdentity Identity, KnownAuthorities? Authorities, TimeProvider Time)
{
    public GridSites Sites => GridSites.Of(Grid);

    /// <summary>Verifies the grid's answers; null for a client without pins.</summary>
    public GridVerifier? Verifier { get; init; }
}

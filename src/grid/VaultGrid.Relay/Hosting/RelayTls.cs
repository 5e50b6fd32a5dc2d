namespace VaultGrid.Relay;

/// <summary>Who the relay is and whom it believes, loaded from its files at start; both are renewed while it runs.</summary>
internal sealed class RelayTls : IDisposable
{
    private RelayTls(TlsIdentity identity, KnownAuthorities authorities) => (Identity, Authorities) = (identity, authorities);

    public TlsIdentity Identity { get; }

    public KnownAuthorities Authorities { get; }

    /// <summary>Lists that have run out keep nobody from starting: newer ones come from the grid, or are published here.</summary>
    /// <exception cref="RelayStartException">A file is missing or isn't what it should be; the message says which.</exception>
    public static RelayTls Load(RelayOptions options, TimeProvider time)
    {
        if (
            !KnownAuthorities
                .Open(IdentityFiles.Read(options.RootFile), IdentityFiles.Read(options.AuthoritiesFile), time.GetUtcNow())
                .Is(out var authorities, out var refusal)
        )
            throw new RelayStartException($"the authorities in {options.RootFile} and {options.AuthoritiesFile} are refused ({refusal})");

        return new RelayTls(IdentityFiles.Open(options, authorities, time), authorities);
    }

    public void Dispose() => Identity.Dispose();
}

namespace VaultGrid.Dpk;

/// <summary>
/// A mobile operator's bootstrapping server (BSF) as the key manager sees it: the Zn interface of the Generic Bootstrapping Architecture,
/// 3GPP TS 33.220.
/// Every subscriber that it answers for gets a token.
/// </summary>
public interface IBootstrappingServer
{
    /// <summary>Who bootstrapped under a B-TID, and their key for this key manager; <c>dpk.control</c> where nobody did.</summary>
    Task<Outcome<Subscriber>> FetchAsync(string transaction, CancellationToken cancellationToken);
}

/// <summary>What a bootstrapping server tells of a SIM card.</summary>
public sealed class Subscriber(string impi, SecretBytes nafKey, DateTimeOffset expires) : IDisposable
{
    /// <summary>Its private identity.</summary>
    public string Impi => impi;

    /// <summary>Ks_NAF.</summary>
    public SecretBytes NafKey => nafKey;

    /// <summary>The end of the key's lifetime.</summary>
    public DateTimeOffset Expires => expires;

    /// <inheritdoc/>
    public void Dispose() => nafKey.Dispose();
}

namespace VaultGrid.Grains;

/// <summary>Knows what expires, and announces it in the feed (key <see cref="IGridGrain.Key"/>).</summary>
[Alias("vg.expiry.grain.v1")]
public interface IExpiryGrain : IGrainWithStringKey
{
    /// <summary>All that expires. What has reached a new stage is announced first.</summary>
    [Alias("list")]
    Task<Answer<ExpiryReport>> ListAsync(CancellationToken cancellationToken);

    /// <summary>Takes those of the certificates that the grid's CAs issued and have not revoked.</summary>
    [Alias("learn")]
    Task<Answer<LearnedCertificates>> LearnAsync(LearnCertificates command, CancellationToken cancellationToken);

    /// <summary>The newest certificate of a key; <c>resource.unknown</c>.</summary>
    /// <param name="key">The hash of the public key.</param>
    /// <param name="owner">The identity whose it must be; null for anybody's.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    [Alias("fetch")]
    Task<Answer<FetchedCertificate>> FetchAsync(Hash256 key, string? owner, CancellationToken cancellationToken);
}

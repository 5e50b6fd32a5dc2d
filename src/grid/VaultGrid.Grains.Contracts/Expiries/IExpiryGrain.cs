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

    /// <summary>The administrators' keys of which the grid has seen a revoked certificate, and knows no other.</summary>
    [Alias("revoked-admins")]
    Task<Answer<RevokedKeys>> ListRevokedAdminsAsync(CancellationToken cancellationToken);
}

/// <summary>An administrator's key that has no certificate left.</summary>
/// <param name="Identity">Whose it is.</param>
/// <param name="Key">The hash of the public key.</param>
[GenerateSerializer, Immutable, Alias("vg.expiry.revoked-key.v1")]
public sealed record RevokedKey([property: Id(0)] string Identity, [property: Id(1)] Hash256 Key);

/// <summary>Such keys, in the order in which the grid learned of them.</summary>
[GenerateSerializer, Immutable, Alias("vg.expiry.revoked-keys.v1")]
public sealed record RevokedKeys([property: Id(0)] ImmutableArray<RevokedKey> Items);

namespace VaultGrid.Grains;

/// <summary>Another grid under the same Root, whose nodes hold shares of keys together with this grid's.</summary>
/// <param name="Name">Its name in this grid's settings.</param>
/// <param name="Clusters">Its clusters.</param>
/// <param name="Relays">The identities of the certificates with which it calls.</param>
/// <param name="Address">Its relay's URL; null where a channel leads there.</param>
[GenerateSerializer, Immutable, Alias("vg.site.v1")]
public sealed record OtherSite(
    [property: Id(0)] string Name,
    [property: Id(1)] ImmutableArray<ClusterId> Clusters,
    [property: Id(2)] ImmutableArray<string> Relays,
    [property: Id(3)] string? Address
);

/// <summary>The sites that a grid's settings name.</summary>
/// <param name="Sites">In the order of the settings.</param>
[GenerateSerializer, Immutable, Alias("vg.site.list.v1")]
public sealed record SiteList([property: Id(0)] ImmutableArray<OtherSite> Sites);

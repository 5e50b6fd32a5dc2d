namespace VaultGrid.Grains;

/// <summary>How another site answered when it was last asked.</summary>
/// <param name="Name">Its name in this grid's settings.</param>
/// <param name="Clusters">Its clusters.</param>
/// <param name="State"><c>reachable</c>, <c>unreachable</c>, or <c>unknown</c> until it was asked.</param>
/// <param name="Problem">Why it is unreachable; null otherwise.</param>
[GenerateSerializer, Immutable, Alias("vg.site.report.v1")]
public sealed record SiteReport(
    [property: Id(0)] string Name,
    [property: Id(1)] ImmutableArray<ClusterId> Clusters,
    [property: Id(2)] string State,
    [property: Id(3)] string? Problem
);

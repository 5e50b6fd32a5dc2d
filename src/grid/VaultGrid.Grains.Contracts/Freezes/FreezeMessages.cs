namespace VaultGrid.Grains;

/// <summary>A <see cref="KeyFreeze"/> on its way between grains.</summary>
/// <param name="Text">As <see cref="KeyFreeze.ToString"/> writes it.</param>
[GenerateSerializer, Immutable, Alias("vg.freezes.given.v1")]
public sealed record GivenFreeze([property: Id(0)] string Text)
{
    /// <summary>The freeze. Whoever made this message has checked its form.</summary>
    public KeyFreeze Read() => KeyFreeze.TryParse(Text, out var freeze) ? freeze : throw new InvalidOperationException("Not a freeze.");
}

/// <summary>A freeze in force.</summary>
/// <param name="Key">The hash of the key's birth record.</param>
/// <param name="Cluster">A cluster that has the key.</param>
/// <param name="Freeze">The freeze.</param>
/// <param name="Since">When this grid learned of it.</param>
[GenerateSerializer, Immutable, Alias("vg.freezes.report.v1")]
public sealed record FreezeReport(
    [property: Id(0)] Hash256 Key,
    [property: Id(1)] ClusterId Cluster,
    [property: Id(2)] GivenFreeze Freeze,
    [property: Id(3)] DateTimeOffset Since
)
{
    /// <summary>The holders that have just said that they store it.</summary>
    [Id(4)]
    public ImmutableArray<NodeId> Holders { get; init; } = [];

    /// <summary>The other holders.</summary>
    [Id(5)]
    public ImmutableArray<NodeId> Lacking { get; init; } = [];
}

/// <summary>Freezes in force.</summary>
/// <param name="All">Oldest first.</param>
[GenerateSerializer, Immutable, Alias("vg.freezes.reports.v1")]
public sealed record FreezeReports([property: Id(0)] ImmutableArray<FreezeReport> All);

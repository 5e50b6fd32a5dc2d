using System.Text.Json.Serialization;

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
/// <param name="Freeze">The freeze that holders must have: of those of its subject, the one of the highest round.</param>
/// <param name="Since">When this grid learned of the newest.</param>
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

    /// <summary>What followed the first freeze; null while that is the only one.</summary>
    [Id(6)]
    public RepeatedFreeze? Repeated { get; init; }

    /// <summary>The freeze that people are shown.</summary>
    public KeyFreeze Newest() => (Repeated?.Newest ?? Freeze).Read();

    /// <summary>What a lift must name.</summary>
    public FreezeMark Mark() => Repeated is null ? Freeze.Read().Mark : Freeze.Read().Mark with { Round = Repeated.Round };
}

/// <summary>The freezes that came while their subject was frozen.</summary>
/// <param name="Newest">The last of them.</param>
/// <param name="Round">What a lift must name: the newest's round, or a higher one where that would not outdate every earlier lift.</param>
/// <param name="Earlier">The hashes of those before it, so that no replay outdates a lift.</param>
[GenerateSerializer, Immutable, Alias("vg.freezes.repeated.v1")]
public sealed record RepeatedFreeze(
    [property: Id(0)] GivenFreeze Newest,
    [property: Id(1)] ulong Round,
    [property: Id(2)] ImmutableArray<Hash256> Earlier
);

/// <summary>Freezes in force.</summary>
/// <param name="All">Oldest first.</param>
[GenerateSerializer, Immutable, Alias("vg.freezes.reports.v1")]
public sealed record FreezeReports([property: Id(0)] ImmutableArray<FreezeReport> All)
{
    /// <summary>In a listing: when the grain read its record. A failover may have taken freezes from that.</summary>
    [Id(1), Droppable, JsonIgnore]
    public DateTimeOffset? GrainStarted { get; init; }

    /// <summary>Removals that a holder tells, and of which too few holders say whether they stand.</summary>
    [Id(2), Droppable, JsonIgnore]
    public ImmutableArray<GivenFreeze> Doubted
    {
        get => field.IsDefault ? [] : field;
        init;
    }
}

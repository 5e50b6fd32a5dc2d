namespace VaultGrid.Grains;

/// <summary>The keys that have totals.</summary>
/// <param name="Keys">In order of name.</param>
[GenerateSerializer, Immutable, Alias("vg.limits.all.v1")]
public sealed record KeyLimitsReport([property: Id(0)] ImmutableArray<KeyLimits> Keys);

/// <summary>The totals of one key.</summary>
[GenerateSerializer, Immutable, Alias("vg.limits.key.v1")]
public sealed record KeyLimits
{
    /// <summary>The hash of its creation record.</summary>
    [Id(0)]
    public required Hash256 Key { get; init; }

    /// <summary>Its name.</summary>
    [Id(1)]
    public required KeyId KeyId { get; init; }

    /// <summary>This grid's clusters that hold it, ascending.</summary>
    [Id(2)]
    public required ImmutableArray<ClusterId> Clusters { get; init; }

    /// <summary>The holders that have stated no counts. Totals are stricter without them.</summary>
    [Id(3)]
    public required ImmutableArray<NodeId> Silent { get; init; }

    /// <summary>Each <c>total</c> and <c>fee-total</c> that a holder has stated.</summary>
    [Id(4)]
    public required ImmutableArray<TotalReport> Totals { get; init; }
}

/// <summary>One total, as its holders count it.</summary>
[GenerateSerializer, Immutable, Alias("vg.limits.total.v1")]
public sealed record TotalReport
{
    /// <summary>The permit that has it.</summary>
    [Id(0)]
    public required string Permit { get; init; }

    /// <summary>True for a <c>fee-total</c>.</summary>
    [Id(1)]
    public required bool OnFees { get; init; }

    /// <summary>The token's symbol, or the unit of money, in which the amounts are written.</summary>
    [Id(2)]
    public required string Unit { get; init; }

    /// <summary>The length of time that it is for, such as <c>1d</c>.</summary>
    [Id(3)]
    public required string Period { get; init; }

    /// <summary>The limit, such as <c>3</c> or <c>0.5</c>.</summary>
    [Id(4)]
    public required string Total { get; init; }

    /// <summary>What counts against it now. A fee counts with the most that it could be.</summary>
    [Id(5)]
    public required string Spent { get; init; }

    /// <summary>The most that the next signature can take of it, as far as the permit's other limits allow.</summary>
    [Id(6)]
    public required string Available { get; init; }

    /// <summary>The part that is spent, rounded down, from 0 to 100.</summary>
    [Id(7)]
    public required int Percent { get; init; }

    /// <summary>The next amounts that leave the period, the earliest first; at most eight.</summary>
    [Id(8)]
    public required ImmutableArray<FreedAmount> Frees { get; init; }

    /// <summary>Why less may be available than the total less what is spent.</summary>
    [Id(9)]
    public string? Note { get; init; }
}

/// <summary>An amount that leaves a total's period.</summary>
/// <param name="At">When.</param>
/// <param name="Amount">How much.</param>
[GenerateSerializer, Immutable, Alias("vg.limits.freed.v1")]
public sealed record FreedAmount([property: Id(0)] DateTimeOffset At, [property: Id(1)] string Amount);

namespace VaultGrid.Client;

/// <summary>What is spent of a key's totals. It is only the grid's word: the enclaves decide.</summary>
public sealed record KeyLimitsStatus
{
    /// <summary>The hash of its creation record.</summary>
    public required Hash256 Key { get; init; }

    /// <summary>Its name.</summary>
    public required KeyId KeyId { get; init; }

    /// <summary>This grid's clusters that hold it, ascending.</summary>
    public required IReadOnlyList<ClusterId> Clusters { get; init; }

    /// <summary>The holders that have stated no counts. Totals are stricter without them.</summary>
    public required IReadOnlyList<NodeId> Silent { get; init; }

    /// <summary>Each <c>total</c> and <c>fee-total</c> that a holder has stated.</summary>
    public required IReadOnlyList<TotalStatus> Totals { get; init; }
}

/// <summary>One <c>total</c> or <c>fee-total</c>, as the key's holders count it.</summary>
public sealed record TotalStatus
{
    internal const int NearlyUsedFrom = 80;

    /// <summary>The permit that has it.</summary>
    public required string Permit { get; init; }

    /// <summary>True for a <c>fee-total</c>.</summary>
    public required bool OnFees { get; init; }

    /// <summary>The token's symbol, or the unit of money, in which the amounts are written.</summary>
    public required string Unit { get; init; }

    /// <summary>The length of time that it is for, such as <c>1d</c>.</summary>
    public required string Period { get; init; }

    /// <summary>The limit, such as <c>3</c> or <c>0.5</c>.</summary>
    public required string Total { get; init; }

    /// <summary>What counts against it now. A fee counts with the most that it could be.</summary>
    public required string Spent { get; init; }

    /// <summary>The most that the next signature can take of it, as far as the permit's other limits allow.</summary>
    public required string Available { get; init; }

    /// <summary>The part that is spent, rounded down, from 0 to 100.</summary>
    public required int Percent { get; init; }

    /// <summary>True from 80 % on.</summary>
    public required bool NearlyUsed { get; init; }

    /// <summary>The next amounts that leave the period, the earliest first; at most eight.</summary>
    public required IReadOnlyList<TotalRelease> Frees { get; init; }

    /// <summary>Why less may be available than the total less what is spent.</summary>
    public string? Note { get; init; }
}

/// <summary>An amount that leaves a total's period, and is free again.</summary>
public sealed record TotalRelease
{
    /// <summary>When.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>How much.</summary>
    public required string Amount { get; init; }
}

/// <summary>Which keys' totals are listed.</summary>
public sealed record KeyLimitsQuery : PageQuery
{
    /// <summary>Only the key with this hash, whose holders are asked now. Without it, the answer may be half a minute old.</summary>
    public Hash256? Key { get; init; }
}

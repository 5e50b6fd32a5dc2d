namespace VaultGrid.Grains;

/// <summary>What the grid's checks of itself have found. Each check has at least one finding.</summary>
/// <param name="Findings">In the order of the checks.</param>
[GenerateSerializer, Immutable, Alias("vg.checks.report.v1")]
public sealed record ChecksReport([property: Id(0)] ImmutableArray<CheckFinding> Findings)
{
    /// <summary>The payments that have not ended, by state. Empty where there are none, or they couldn't be read.</summary>
    [Id(1)]
    public ImmutableArray<OpenPayments> Payments { get; init; } = [];
}

/// <summary>One thing that a check saw, or could not see.</summary>
/// <param name="Status">How bad it is.</param>
/// <param name="Subject">What it is about, such as <c>account hot</c>.</param>
/// <param name="Cause">What was found.</param>
/// <param name="WayOut">What to do; null where all is well.</param>
[GenerateSerializer, Immutable, Alias("vg.checks.finding.v1")]
public sealed record CheckFinding(
    [property: Id(0)] CheckLevel Status,
    [property: Id(1)] string Subject,
    [property: Id(2)] string Cause,
    [property: Id(3)] string? WayOut
)
{
    /// <summary>The subject of a finding about a whole check.</summary>
    public const string Grid = "the grid";

    /// <summary>The check's name.</summary>
    [Id(4)]
    public string Check { get; init; } = "";

    /// <summary>The wallet account that it is about, or by which its chain is reached.</summary>
    [Id(5)]
    public string? Account { get; init; }

    /// <summary>Set where it is about all accounts of this chain.</summary>
    [Id(6)]
    public string? Chain { get; init; }
}

/// <summary>From best to worst. The numbers are the values of the metric.</summary>
[GenerateSerializer, Alias("vg.checks.level.v1")]
public enum CheckLevel
{
    /// <summary>Nothing is wrong.</summary>
    Ok = 0,

    /// <summary>A part that the check needs doesn't answer.</summary>
    Unchecked = 1,

    /// <summary>Somebody should look.</summary>
    Warning = 2,

    /// <summary>Money or keys stand still, or are about to.</summary>
    Failed = 3,
}

/// <summary>The unfinished payments of one state.</summary>
/// <param name="State">The state.</param>
/// <param name="Count">How many there are.</param>
/// <param name="Oldest">When the oldest was ordered.</param>
[GenerateSerializer, Immutable, Alias("vg.checks.payments.v1")]
public sealed record OpenPayments(
    [property: Id(0)] PaymentState State,
    [property: Id(1)] long Count,
    [property: Id(2)] DateTimeOffset Oldest
);

namespace VaultGrid.Grains;

/// <summary>Where the screening of one sheet stands.</summary>
/// <param name="Id">The hash of the sheet.</param>
/// <param name="Screeners">The clients who must clear it, by name.</param>
/// <param name="Asked">Since when they are asked.</param>
[GenerateSerializer, Immutable, Alias("vg.screening.standing.v1")]
public sealed record Screening(
    [property: Id(0)] Hash256 Id,
    [property: Id(1)] ImmutableArray<string> Screeners,
    [property: Id(2)] DateTimeOffset Asked
)
{
    /// <summary>Where it stands.</summary>
    [Id(3)]
    public ScreeningState State { get; init; }

    /// <summary>The verdicts since it was asked or from its last freeze on, oldest first.</summary>
    [Id(4)]
    public ImmutableArray<GivenVerdict> Verdicts { get; init; } = [];

    /// <summary>The verdicts before those, which count no more, oldest first; null for none.</summary>
    [Id(5)]
    public ImmutableArray<GivenVerdict>? Earlier { get; init; }

    /// <summary>The hash of a deposit's last freeze, which each later verdict must name.</summary>
    public Hash256? LastFreeze() => Verdicts is [{ Measure: DepositMeasure.Freeze } freeze, ..] ? freeze.StatementOn(Id).Hash() : null;

    /// <summary>True while nothing may leave.</summary>
    public bool Holds() => State is ScreeningState.Waiting or ScreeningState.Refused or ScreeningState.Blocked or ScreeningState.Frozen;

    /// <summary>True for a deposit that has been held since a freeze, also once it is refused or blocked.</summary>
    public bool IsFrozen() => Holds() && Verdicts is [{ Measure: DepositMeasure.Freeze }, ..];

    /// <summary>The verdict that has refused it, or else frozen it, if one has.</summary>
    public GivenVerdict? Refuser() => Verdicts.Where(verdict => !verdict.Clears).MinBy(verdict => verdict.Measure == DepositMeasure.Freeze);
}

/// <summary>A signed verdict.</summary>
/// <param name="By">Who gave it, as in <c>client/screen</c>. The silo takes it from the certificate.</param>
/// <param name="Clears">False for a refusal.</param>
/// <param name="Time">When, by the signer's clock.</param>
/// <param name="Reason">Why; a clearance may have none.</param>
/// <param name="Certificate">The signer's certificate, DER.</param>
/// <param name="Signature">Over <see cref="StatementOn"/>.</param>
[GenerateSerializer, Immutable, Alias("vg.screening.verdict.v1")]
public sealed record GivenVerdict(
    [property: Id(0)] string By,
    [property: Id(1)] bool Clears,
    [property: Id(2)] DateTimeOffset Time,
    [property: Id(3)] string Reason,
    [property: Id(4)] ReadOnlyMemory<byte> Certificate,
    [property: Id(5)] ReadOnlyMemory<byte> Signature
)
{
    /// <summary>What a reviewer orders by it. Such a verdict doesn't clear.</summary>
    [Id(6)]
    public DepositMeasure Measure { get; init; }

    /// <summary>The <see cref="Screening.LastFreeze"/> that its signer knew.</summary>
    [Id(7)]
    public Hash256? Freeze { get; init; }

    /// <summary>True where a reviewer gave it. The silo takes that from the policy.</summary>
    [Id(8)]
    public bool IsReview { get; init; }

    /// <summary>What it signs, if it is about this sheet.</summary>
    public VerdictStatement StatementOn(Hash256 sheet) => VerdictStatement.For(sheet, Clears, Time, Reason).Qualified(Measure, Freeze);
}

/// <summary>Where a screening stands.</summary>
[GenerateSerializer, Alias("vg.screening.state.v1")]
public enum ScreeningState
{
    /// <summary>A verdict is lacking.</summary>
    Waiting = 0,

    /// <summary>Its screeners have cleared it.</summary>
    Cleared = 1,

    /// <summary>A screener has refused it.</summary>
    Refused = 2,

    /// <summary>Administrators have released the deposit.</summary>
    Released = 3,

    /// <summary>An approved payment has returned the deposit.</summary>
    Returned = 4,

    /// <summary>The refused deposit is left where it is, and keeps nothing else there.</summary>
    Blocked = 5,

    /// <summary>The deposit is held again after it was cleared or released.</summary>
    Frozen = 6,
}

/// <summary>The names of <see cref="ScreeningState"/>.</summary>
public static class ScreeningStateNames
{
    /// <summary>The name in answers, queries and rows.</summary>
    public static string Name(this ScreeningState state) =>
        state switch
        {
            ScreeningState.Waiting => "waiting",
            ScreeningState.Cleared => "cleared",
            ScreeningState.Refused => "refused",
            ScreeningState.Released => "released",
            ScreeningState.Returned => "returned",
            ScreeningState.Blocked => "blocked",
            ScreeningState.Frozen => "frozen",
            _ => throw new ArgumentOutOfRangeException(nameof(state), state, "Not a screening's state."),
        };
}

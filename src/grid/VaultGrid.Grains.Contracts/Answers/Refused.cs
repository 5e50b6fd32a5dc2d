namespace VaultGrid.Grains;

/// <summary>A <see cref="Refusal"/> as it travels between grains.</summary>
/// <param name="Code">The code's stable name, such as <c>state.stale</c>.</param>
/// <param name="Detail">The sentence for people.</param>
[GenerateSerializer, Immutable, Alias("vg.answer.refused.v1")]
public sealed record Refused([property: Id(0)] string Code, [property: Id(1)] string Detail)
{
    /// <summary>The reason, where it says more than the code. Read it through <see cref="ToRefusal"/>.</summary>
    [Id(2), Droppable]
    public RefusalReason? StatedReason { get; init; }

    /// <summary>Packs a refusal.</summary>
    public static Refused Of(Refusal refusal)
    {
        ArgumentNullException.ThrowIfNull(refusal);
        var reason = refusal.Reason;
        RefusalReason? implied = ReasonKinds.ImpliedBy(refusal.Code);

        // A reason that is left out is later read from the sentence, which may quote foreign text.
        var isRedundant = reason == implied && reason == new Refusal(refusal.Code, refusal.Detail).Reason;
        return new Refused(refusal.Code.Name(), refusal.Detail) { StatedReason = isRedundant ? null : reason };
    }

    /// <summary>Unpacks it; a code that this version does not know becomes <c>grid.unavailable</c>.</summary>
    public Refusal ToRefusal() =>
        RefusalCodes.TryParse(Code, out var code)
            ? new Refusal(code, Detail) { Reason = StatedReason }
            : new Refusal(RefusalCode.GridUnavailable, $"a newer part of the grid refused with '{Code}': {Detail}")
            {
                Reason = StatedReason,
            };

    /// <summary>Compares code and sentence, as <see cref="Refusal"/> does.</summary>
    public bool Equals(Refused? other) => other is not null && Code == other.Code && Detail == other.Detail;

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Code, Detail);
}

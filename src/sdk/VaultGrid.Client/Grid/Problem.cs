namespace VaultGrid.Client;

/// <summary>A refusal as it stands in an answer: the stable code and a sentence for people.</summary>
/// <param name="Code">The code's name, such as <c>approval.quorum</c>.</param>
/// <param name="Detail">What was wrong, where, and what to do.</param>
public sealed record Problem(string Code, string Detail)
{
    /// <summary>Why, for programs; left out where the code says all.</summary>
    public RefusalReason? Reason { get; init; }

    /// <summary>Writes a refusal as a problem.</summary>
    public static Problem Of(Refusal refusal)
    {
        ArgumentNullException.ThrowIfNull(refusal);
        return new Problem(refusal.Code.Name(), refusal.Detail) { Reason = refusal.Reason };
    }

    /// <summary>The problem as a refusal; null for a code of a later release.</summary>
    public Refusal? ToRefusal() => RefusalCodes.TryParse(Code, out var code) ? new Refusal(code, Detail) { Reason = Reason } : null;

    /// <summary>Compares code and sentence, as <see cref="Refusal"/> does.</summary>
    public bool Equals(Problem? other) => other is not null && Code == other.Code && Detail == other.Detail;

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Code, Detail);
}

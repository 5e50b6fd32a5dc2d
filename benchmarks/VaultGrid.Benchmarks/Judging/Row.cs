namespace VaultGrid.Benchmarks;

/// <summary>A row of the table.</summary>
/// <param name="Name">What was measured.</param>
/// <param name="Unit"><c>1/s</c> (more is better), <c>ms</c> or <c>us</c> (less is better).</param>
/// <param name="Value">The median of the rounds.</param>
/// <param name="Spread">From the least round to the greatest, as a part of the median.</param>
/// <param name="Peer">The row that it is held against, measured in the same run; null for none.</param>
/// <param name="PeerValue">That row's value, in the same unit.</param>
/// <param name="IsLimited">True if the peer is a limit: a row that beats it was measured wrongly, or the limit was.</param>
internal sealed record Row(
    string Name,
    string Unit,
    double Value,
    double Spread = 0,
    string? Peer = null,
    double? PeerValue = null,
    bool IsLimited = false
)
{
    // A row that reaches its limit, as the round trips across sites do, falls on either side of it.
    private const double Noise = 1.05;

    /// <summary>Value / PeerValue.</summary>
    public double? Ratio => Value / PeerValue;

    public bool BeatsLimit => IsLimited && (Unit.EndsWith("/s", StringComparison.Ordinal) ? Ratio > Noise : Ratio < 1 / Noise);

    public override string ToString() =>
        $"{Name}: {Report.Number(Value)} {Unit}" + (Ratio is { } ratio ? $" ({Report.Number(ratio)} of {Peer})" : "");
}

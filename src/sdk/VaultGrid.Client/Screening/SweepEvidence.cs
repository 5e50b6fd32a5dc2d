namespace VaultGrid.Client;

/// <summary>What shows a screener that a sweep moves only cleared deposits.</summary>
/// <param name="Policy">The document of the policy whose hash the sweep's sheet names.</param>
/// <param name="Deposits">The deposits that it may move.</param>
public sealed record SweepEvidence(ReadOnlyMemory<byte> Policy, IReadOnlyList<JudgedSheet> Deposits);

/// <summary>A sheet with the verdicts on it.</summary>
/// <param name="Sheet">What the verdicts sign.</param>
/// <param name="Verdicts">The verdicts, oldest first.</param>
public sealed record JudgedSheet(ReadOnlyMemory<byte> Sheet, IReadOnlyList<ScreeningVerdict> Verdicts);

namespace VaultGrid.LoadTest;

/// <summary>What callers saw under one load.</summary>
/// <param name="Plan">The load.</param>
/// <param name="Elapsed">How long it ran.</param>
/// <param name="Operations">By kind of call.</param>
/// <param name="Seconds">All calls, by the second in which they ended.</param>
/// <param name="SiloMemory">Resident bytes of the silo before and after, where it was started here.</param>
internal sealed record LoadResult(
    LoadPlan Plan,
    TimeSpan Elapsed,
    IReadOnlyList<OperationRecord> Operations,
    IReadOnlyList<SecondRecord> Seconds,
    (long Before, long After)? SiloMemory
)
{
    public long Succeeded => Operations.Sum(operation => operation.Succeeded);

    public long Refused => Operations.Sum(operation => operation.Refused);

    public double PerSecond => Succeeded / Elapsed.TotalSeconds;

    /// <summary>True where Ctrl-C or the bound on payments has ended it.</summary>
    public bool EndedEarly { get; init; }
}

/// <summary>All that a run has found.</summary>
/// <param name="Stages">One load, or those of the search for the limit.</param>
/// <param name="Payments">Null where it made none.</param>
internal sealed record LoadReport(IReadOnlyList<LoadResult> Stages, PaymentCheck? Payments)
{
    /// <summary>The fastest stage. One that ended early counts only if it is the first.</summary>
    public LoadResult Best => Stages.Where((stage, place) => place == 0 || !stage.EndedEarly).MaxBy(stage => stage.PerSecond)!;
}

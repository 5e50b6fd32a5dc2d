namespace VaultGrid.Simulation;

/// <summary>How a life went.</summary>
/// <param name="Failure">What has ended it early.</param>
internal sealed record LifeReport(Failure? Failure)
{
    /// <summary>The first breach of each promise that the product is known to break.</summary>
    public IReadOnlyList<Failure> KnownFailures { get; init; } = [];

    public Dictionary<Mark, int> Marks { get; init; } = [];

    public Dictionary<string, int> Allowances { get; init; } = [];

    public int Mishaps { get; init; }

    public int Payments { get; init; }

    public double ProcessorSeconds { get; init; }

    public IReadOnlyList<string> Story { get; init; } = [];

    public string Calls { get; init; } = "";

    public bool Breaks(Promise promise) => KnownFailures.Append(Failure).Any(failure => failure?.Promise == promise);
}

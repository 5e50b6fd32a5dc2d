namespace VaultGrid.Benchmarks;

/// <summary>One version of VaultGrid in a comparison, running and warm.</summary>
/// <param name="Name">Its commit or directory.</param>
/// <param name="RoundAsync">Measures one round.</param>
internal sealed record Side(string Name, Func<Task<Row[]>> RoundAsync);

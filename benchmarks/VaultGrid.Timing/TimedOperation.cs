namespace VaultGrid.Timing;

/// <summary>One run of a <see cref="LeakageTest"/>.</summary>
/// <param name="Run">The operation that is timed.</param>
/// <param name="Inputs">Disposed afterwards.</param>
internal sealed record TimedOperation(Action Run, params IDisposable[] Inputs);

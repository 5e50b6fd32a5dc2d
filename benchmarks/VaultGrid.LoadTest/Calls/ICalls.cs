namespace VaultGrid.LoadTest;

/// <summary>The calls that make up a load.</summary>
internal interface ICalls : IAsyncDisposable
{
    /// <summary>The resident memory of the silo in bytes; null where it is somebody else's process.</summary>
    long? SiloMemory { get; }

    /// <summary>Completes when the first call is ready. Further ones are made ready until <paramref name="stop"/>.</summary>
    Task PrepareAsync(CancellationToken stop);

    /// <summary>The call with a number, which answers null or the code of its failure. Null where the load has ended.</summary>
    ValueTask<(Operation Operation, Func<Task<string?>> Make)?> NextAsync(long call, CancellationToken stop);
}

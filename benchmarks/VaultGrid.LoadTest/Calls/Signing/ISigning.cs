namespace VaultGrid.LoadTest;

/// <summary>A way to have fresh subjects signed.</summary>
internal interface ISigning
{
    /// <summary>Makes a call ready. Null where the load has ended meanwhile.</summary>
    ValueTask<Func<Task<Failure?>>?> NextAsync(CancellationToken stop);
}

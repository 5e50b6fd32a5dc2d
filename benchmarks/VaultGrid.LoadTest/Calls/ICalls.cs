namespace VaultGrid.LoadTest;

/// <summary>The calls that make up a load.</summary>
internal interface ICalls : IAsyncDisposable
{
    /// <summary>The resident memory of the silo in bytes; null where it is somebody else's process.</summary>
    long? SiloMemory => null;

    /// <summary>The call with a number. Null where the load has ended, or has reached its bound.</summary>
    ValueTask<Call?> NextAsync(long call, CancellationToken stop);

    /// <summary>After the load: what has become of its payments, if it made any.</summary>
    Task<PaymentCheck?> CheckAsync(CancellationToken stop) => Task.FromResult<PaymentCheck?>(null);
}

/// <summary>A call that is ready. Only <paramref name="Make"/> is timed; it answers null for a success.</summary>
internal sealed record Call(Operation Operation, Func<Task<Failure?>> Make);

/// <summary>Why a call failed.</summary>
/// <param name="Code">The refusal's code.</param>
/// <param name="Reason">Its reason, where the grid names one.</param>
/// <param name="Detail">Its sentence.</param>
internal sealed record Failure(string Code, string? Reason = null, string? Detail = null)
{
    public static Failure? Of(Refusal? refusal) => refusal is null ? null : new(refusal.Code.Name(), refusal.Reason?.Name, refusal.Detail);

    public static async Task<Failure?> OfAsync<T>(Task<Outcome<T>> call)
        where T : notnull => Of((await call).Refusal);
}

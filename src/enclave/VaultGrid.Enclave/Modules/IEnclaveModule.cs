namespace VaultGrid.Enclave;

/// <summary>
/// One subject of the enclave, with the calls about it. Disposing of it wipes what it has in memory, for good; more than once does no harm.
/// </summary>
internal interface IEnclaveModule : IDisposable
{
    /// <summary>Names its calls.</summary>
    void Register(CallTable calls);

    /// <summary>Gives up what has lived too long. On a timer.</summary>
    void Sweep() { }

    /// <summary>Stores what is worth keeping, before an orderly stop.</summary>
    void Stop() { }

    /// <inheritdoc/>
    void IDisposable.Dispose() { }
}

namespace VaultGrid.Dpk;

/// <summary>Gets an account's calls into blocks, many at a time.</summary>
internal interface ICallSender : IDisposable
{
    /// <summary>Answers once the call has succeeded and has the network's confirmations.</summary>
    Task<Outcome<Done>> SendAsync(EvmCall call, CancellationToken cancellationToken);
}

using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>An enclave whose silence is a refusal: a call that times out or is cancelled gives <c>enclave.detached</c>.</summary>
internal sealed class TimedPort(IEnclavePort inner, NodeId node, TimeSpan timeout, TimeProvider time) : IEnclavePort
{
    public async Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
        EnclaveCallKind kind,
        ReadOnlyMemory<byte> body,
        CancellationToken cancellationToken
    )
    {
        using var silent = new CancellationTokenSource(timeout, time);
        using var link = cancellationToken.UnsafeRegister(static source => ((CancellationTokenSource)source!).Cancel(), silent);
        try
        {
            return await inner.CallAsync(kind, body, silent.Token);
        }
        catch (OperationCanceledException)
        {
            return new Refusal(RefusalCode.EnclaveDetached, $"node {node} did not answer in time");
        }
    }
}

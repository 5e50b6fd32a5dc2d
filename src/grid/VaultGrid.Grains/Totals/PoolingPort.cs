using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Totals;

/// <summary>An enclave that signs alone, and for which room is made before its refusal counts.</summary>
internal sealed class PoolingPort(IEnclavePort enclave, NodeId node, Shortage shortage) : IEnclavePort
{
    public async Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
        EnclaveCallKind kind,
        ReadOnlyMemory<byte> body,
        CancellationToken cancellationToken
    )
    {
        Outcome<ReadOnlyMemory<byte>> outcome = default;
        do
        {
            await shortage.TryAsync(AskAsync);
        } while (await shortage.MakeRoomAsync(cancellationToken));
        return outcome;

        async Task<IReadOnlyList<NodeId>> AskAsync()
        {
            outcome = await enclave.CallAsync(kind, body, cancellationToken);
            return Shortage.MayCause(outcome.Refusal?.Code) ? [node] : [];
        }
    }
}

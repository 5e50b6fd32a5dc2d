using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Enclaves;

/// <summary>The typed door to an enclave, wherever in the grid it is attached.</summary>
internal sealed class EnclaveGrainPort(IEnclaveGrain grain, NodeId node) : IEnclavePort
{
    public async Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
        EnclaveCallKind kind,
        ReadOnlyMemory<byte> body,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var answer = await grain.CallAsync(new EnclaveMessage((byte)kind, body), cancellationToken);
            return answer.ToOutcome().Is(out var reply, out var refusal) ? reply.Body : refusal;
        }
        catch (Exception exception) when (IsDetached(exception))
        {
            return new Refusal(RefusalCode.EnclaveDetached, $"no silo reaches node {node}");
        }
    }

    /// <inheritdoc cref="IEnclaveGrain.FinishStepAsync"/>
    public async Task FinishStepAsync(CancellationToken cancellationToken)
    {
        try
        {
            await grain.FinishStepAsync(cancellationToken);
        }
        catch (Exception exception) when (IsDetached(exception))
        {
            // The node's next status tells that it is down.
        }
    }

    // No silo has it, or the one that had it just died: the same to the caller as a socket that nobody answers.
    private static bool IsDetached(Exception exception) => exception is OrleansException or TimeoutException;
}

internal static class EnclaveDoors
{
    public static EnclaveGrainPort Enclave(this IGrainFactory grains, NodeId node) =>
        new(grains.GetGrain<IEnclaveGrain>(node.ToString()), node);
}

using VaultGrid.Client.Grains;
using VaultGrid.Grains;
using VaultGrid.Grains.Approvals;

namespace VaultGrid.Silo.History;

/// <summary>Asks the same check of rights as a caller's own call passes.</summary>
internal sealed class ExecutionRights(IGrainFactory grains, TimeProvider time) : IExecutionRights
{
    private readonly RightsGate _gate = new(grains, time);

    public Task<Refusal?> CheckAsync(WebhookOwner caller, ReadOnlyMemory<byte> request, CancellationToken cancellationToken) =>
        _gate.CheckExecuteAsync(caller, request, cancellationToken);
}

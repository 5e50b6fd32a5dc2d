using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Custodies;

/// <summary>Carries out <c>change-rights</c> through the rights' grain, which has an enclave check the approvals.</summary>
internal sealed class RightsExecutor(IGrainFactory grains) : IRequestExecutor
{
    public async Task<Attempt> ExecuteAsync(ApprovedRequest approved, CancellationToken cancellationToken)
    {
        var command = new PerformApproved(approved.Report.Request, approved.Approvals, approved.Report.Document, null);
        var changed = await grains.GetGrain<IRightsGrain>(IGridGrain.Key).ChangeAsync(command, cancellationToken);
        return new Attempt(changed.ToOutcome().Then<Carried>(done => new Carried(done.Node, null, null)), []);
    }
}

using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Signing;

/// <summary>A dealt key's presignatures, as a session's grain reaches them in the key's <see cref="PresignPoolGrain"/>.</summary>
internal sealed class RemotePresignatures(IPresignPoolGrain pool, KeyReport key, NodePenalties penalties) : IPresignatures
{
    public async ValueTask<Presignature?> TakeAsync(SigningJob job, CancellationToken cancellationToken)
    {
        // The pool's presignatures are of any of the key's nodes, and only a request can be brought to one.
        if (job.Purpose != SessionPurpose.Request || job.HasFixedSigners || !key.Threshold!.Clusters.All(job.Clusters.Contains))
            return null;
        if ((await pool.TakeAsync(new TakeSession(key, penalties.Penalised), cancellationToken)).Session is not { } taken)
            return null;
        var reader = new WireReader(taken.Plan.Span);
        return new Presignature(SessionPlan.Read(ref reader), taken.Participants, taken.Steps, []);
    }

    public void Drop(NodeId node) => _ = pool.DropAsync(node, CancellationToken.None);
}

using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace VaultGrid.Client.Hosting;

/// <summary>Fails where the grid doesn't answer this client, and is degraded where a cluster has no node that serves.</summary>
internal sealed class GridHealthCheck(IVaultGrid grid) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (!(await grid.GetGridAsync(cancellationToken).ConfigureAwait(false)).Is(out var status, out var refusal))
            return new HealthCheckResult(context.Registration.FailureStatus, refusal.ToString());
        return status.Clusters.FirstOrDefault(cluster => cluster.Serving == 0) is { } idle
            ? HealthCheckResult.Degraded($"no node of cluster {idle.Cluster} serves")
            : HealthCheckResult.Healthy();
    }
}

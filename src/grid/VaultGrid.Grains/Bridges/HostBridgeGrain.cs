using Microsoft.Extensions.Options;
using Orleans.Concurrency;
using Orleans.Runtime.Placement;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Grains.Hosts;

namespace VaultGrid.Grains.Bridges;

/// <summary>Asks all silos and enclaves about their machines at once. On every silo as often as needed.</summary>
[StatelessWorker, Reentrant]
internal sealed class HostBridgeGrain(BridgeAdmission admission, ISiloRoster roster, IOptions<GridGrainOptions> options, TimeProvider time)
    : Grain,
        IHostBridgeGrain
{
    public Task<Answer<HostsReport>> GetHostsAsync(CancellationToken cancellationToken) =>
        admission.RunAsync<HostsReport>(IGridGrain.Key, async () =>
        {
            var attached = await GrainFactory.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
            var active = roster.Active.OrderBy(silo => silo.Name, StringComparer.Ordinal);
            var silos = Task.WhenAll(active.Select(silo => AskSiloAsync(silo.Address, silo.Name, cancellationToken)));
            var nodes = Task.WhenAll(attached.Nodes.Select(node => AskNodeAsync(node, cancellationToken)));
            return new HostsReport([.. await silos], [.. await nodes]);
        });

    private async Task<HostReport> AskSiloAsync(SiloAddress silo, string name, CancellationToken cancellationToken)
    {
        // The request's context belongs to this async method, so the hint reaches no other call.
        RequestContext.Set(IPlacementDirector.PlacementHintKey, silo);
        try
        {
            var asked = GrainFactory.GetGrain<ISiloHostGrain>(silo.ToParsableString()).DescribeAsync(cancellationToken);
            var answer = await asked.WaitAsync(options.Value.StatusTimeout, time, cancellationToken);
            return answer.Value ?? new HostReport(name) { Problem = answer.Refusal };
        }
        catch (Exception failure) when (failure is OrleansException or TimeoutException or IOException or UnauthorizedAccessException)
        {
            var why = failure is OrleansException or TimeoutException ? "the silo doesn't answer" : "the silo can't read its volume";
            return new HostReport(name) { Problem = Refused.Of(new Refusal(RefusalCode.GridUnavailable, why)) };
        }
    }

    private async Task<HostReport> AskNodeAsync(NodeId node, CancellationToken cancellationToken)
    {
        var report = new HostReport(node.ToString());
        if (!(await GrainFactory.Enclave(node).AskAsync(new DescribeHostCall(), cancellationToken)).Is(out var facts, out var refusal))
            return report with { Problem = Refused.Of(refusal) };
        return report with
        {
            Time = facts.Time,
            Machine = facts.Machine == default ? null : facts.Machine,
            Disk =
                facts.TotalBytes == 0
                    ? null
                    : new DiskReport(long.CreateSaturating(facts.FreeBytes), long.CreateSaturating(facts.TotalBytes)),
        };
    }
}

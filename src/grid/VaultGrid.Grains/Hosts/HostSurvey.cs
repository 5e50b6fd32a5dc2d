using Microsoft.Extensions.Options;
using Orleans.Runtime.Placement;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Hosts;

/// <summary>Asks all silos and enclaves about their machines at once.</summary>
internal sealed class HostSurvey(IGrainFactory grains, ISiloRoster roster, IOptions<GridGrainOptions> options, TimeProvider time)
{
    public async Task<HostsReport> TakeAsync(CancellationToken cancellationToken)
    {
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        var active = roster.Active.OrderBy(silo => silo.Name, StringComparer.Ordinal);
        var silos = Task.WhenAll(active.Select(silo => AskSiloAsync(silo.Address, silo.Name, cancellationToken)));
        var nodes = Task.WhenAll(attached.Nodes.Select(node => AskNodeAsync(node, cancellationToken)));
        return new HostsReport([.. await silos], [.. await nodes]);
    }

    private async Task<HostReport> AskSiloAsync(SiloAddress silo, string name, CancellationToken cancellationToken)
    {
        // The request's context belongs to this async method, so the hint reaches no other call.
        RequestContext.Set(IPlacementDirector.PlacementHintKey, silo);
        try
        {
            var asked = grains.GetGrain<ISiloHostGrain>(silo.ToParsableString()).DescribeAsync(cancellationToken);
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
        var asking = grains.Enclave(node).AskAsync(new DescribeHostCall(), cancellationToken);
        if (!await asking.EndsWithinAsync(options.Value.StatusTimeout, time, cancellationToken))
            return report with { Problem = Refused.Of(new Refusal(RefusalCode.EnclaveDetached, "the enclave doesn't answer")) };
        if (!(await asking).Is(out var facts, out var refusal))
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

using VaultGrid.Grains.Hosts;

namespace VaultGrid.Grains.Checks;

/// <summary>Each node has a running silo. A silo that is gone takes its own metrics with it, so only the others can tell.</summary>
internal sealed class SiloCheck(ISiloRoster roster) : IGridCheck
{
    public string Name => "silos";

    public async Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round)
    {
        var hosts = await round.Hosts;
        var silent =
            from silo in hosts.Silos
            where silo.Problem is { } problem && problem.ToRefusal().Code != RefusalCode.InputUnsupported
            select Findings.Warning($"silo {silo.Name}", "no answer", "restart it, and read its log");
        var orphaned =
            from node in hosts.Nodes
            where !roster.HasSiloFor(NodeId.Parse(node.Name))
            select Findings.Warning(
                $"node {node.Name}",
                "its silo is gone",
                "start the silo; a silo that you removed is forgotten in seven days"
            );
        return silent.Concat(orphaned).DefaultIfEmpty(Findings.Ok(CheckFinding.Grid, "each node has its silo"));
    }
}

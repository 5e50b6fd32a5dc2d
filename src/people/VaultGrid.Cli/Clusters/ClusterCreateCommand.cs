using VaultGrid.Cli.Nodes;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Clusters;

/// <summary>A cluster comes to be with its first membership record, approved like every other.</summary>
internal sealed class ClusterCreateCommand()
    : LeafCommand(
        "create",
        "Write the request that gives a cluster its first members",
        "vaultgrid cluster create 1 --nodes 1,2,3 --device 1=0x… --device 2=0x… --device 3=0x… --admins admins.json --authorities authorities.pem --purpose 'first members' --out members.json"
    )
{
    private readonly Argument<ClusterId> _cluster = Inputs.ClusterArgument();
    private readonly MembershipOptions _membership = new();
    private readonly Option<string?> _admins = AdminsInForce.Option();
    private readonly RequestOptions _request = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var cluster = run.Get(_cluster);
        var record = _membership.Next(run, cluster, number: 1, predecessor: null);
        var given = _membership.Devices(run, record);
        if (given.Count > 0)
            record = record with
            {
                Devices = DeviceOption.ForAll(record.Members(), node => given.TryGetValue(node, out var key) ? key : null),
            };
        record = await _membership.WithDemandAsync(run, record, inForce: null);
        var report = await ChangeMembershipCommand.WriteAsync(run, _request, _admins, record, given);
        if (record.Devices is null)
            MembershipInForce.WarnUnpinned(run, cluster, "give --device for each node");
        return report;
    }
}

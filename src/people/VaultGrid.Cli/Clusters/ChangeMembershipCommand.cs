using VaultGrid.Cli.Files;
using VaultGrid.Cli.Nodes;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Clusters;

internal sealed class ChangeMembershipCommand()
    : LeafCommand(
        "change-membership",
        "Write the request that sets which nodes a cluster has, or replaces a node's device key",
        "vaultgrid request new change-membership --cluster 1 --nodes 1,2,4 --device 4=0x… --purpose 'node 4 replaces node 3' --out members.json"
    )
{
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly MembershipOptions _membership = new();
    private readonly Option<string?> _predecessor = Inputs.Optional(
        "--predecessor FILE",
        "The membership record in force (else the record is asked of the grid)"
    );
    private readonly Option<string?> _admins = AdminsInForce.Option();
    private readonly RequestOptions _request = new();

    public static async Task<Report> WriteAsync(
        Invocation run,
        RequestOptions options,
        Option<string?> admins,
        MembershipRecord record,
        IReadOnlyDictionary<NodeId, Hash256> given,
        MembershipRecord? inForce = null
    )
    {
        var terms = await options.ReadAsync(run);
        var request = new ChangeMembershipRequest
        {
            Id = terms.Id,
            Cluster = record.Cluster,
            Policy = await AdminsInForce.HashAsync(run, admins, record.Cluster),
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Membership = record.Hash(),
            Replaces = record.Predecessor,
        };
        await DeviceOption.CompareWithGridAsync(run, given);
        return options.Write(run, request, record.ToUtf8(), inForce?.ToUtf8());
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var cluster = run.Get(_cluster);
        var (number, predecessor, inForce) = await InForceAsync(run, cluster);
        var record = _membership.Next(run, cluster, number + 1, predecessor, inForce);
        var given = _membership.Devices(run, record);
        if (inForce?.Devices is not null || (predecessor is null && given.Count > 0))
        {
            var devices = DeviceOption.ForAll(record.Members(), node =>
                given.TryGetValue(node, out var key) ? key : inForce?.DeviceOf(node)
            );
            record = MembershipRecord.Parse((record with { Devices = devices }).ToUtf8()).OrEnd();
        }
        else if (given.Count > 0)
        {
            throw CommandEndedException.Usage($"--device: cluster {cluster} names no device keys yet", "run 'vaultgrid cluster pin' first");
        }

        record = await _membership.WithDemandAsync(run, record, inForce?.Tee);
        var report = await WriteAsync(run, _request, _admins, record, given, inForce);
        if (record.Devices is null)
            MembershipInForce.WarnUnpinned(run, cluster, "run 'vaultgrid cluster pin'");
        return report;
    }

    // The record itself is null where enclaves are too old to tell it; it is of version 1 then.
    private async Task<(ulong Number, Hash256? Hash, MembershipRecord? Record)> InForceAsync(Invocation run, ClusterId cluster)
    {
        if (run.Get(_predecessor) is { } path)
        {
            var record = MembershipRecord.Parse(InputFile.Utf8(path)).OrEnd(path);
            return record.Cluster == cluster
                ? (record.Number, record.Hash(), record)
                : throw CommandEndedException.Refused(
                    new Refusal(RefusalCode.RequestCluster, $"{path} is a record of cluster {record.Cluster}")
                );
        }

        var status = await run.Grid.GetClusterAsync(cluster, run.Cancellation).OrEnd();
        if (run.VerifierOrWarn() is { } verifier)
            return await VerifyAsync(run, verifier, cluster, status.Membership);
        var told = await MembershipInForce.FindAsync(run, cluster);
        return (status.MembershipNumber, status.Membership, told?.Hash() == status.Membership ? told : null);
    }

    // The next record takes over this one's devices. No member need be left to state it: the request may replace them all.
    private async Task<(ulong Number, Hash256? Hash, MembershipRecord? Record)> VerifyAsync(
        Invocation run,
        GridVerifier verifier,
        ClusterId cluster,
        Hash256? shown
    )
    {
        if (shown is null && verifier.Pins.Current.For(cluster).Membership is { } pinned)
            throw CommandEndedException.Unverified(
                $"the grid shows no members of cluster {cluster}, and the pins have record {pinned.Number}"
            );
        var admins = await AdminsInForce.HashAsync(run, _admins, cluster);
        var record = (await verifier.VerifyRecordsAsync(cluster, admins, shown, run.Cancellation).OrEnd()).Membership;
        return (record?.Number ?? 0, shown, record);
    }
}

using System.Security.Cryptography;
using VaultGrid.Cli.Nodes;
using VaultGrid.Cli.Requests;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Clusters;

/// <summary>Brings a cluster from membership records of version 1 to version 2. Nothing else in the record changes.</summary>
internal sealed class ClusterPinCommand()
    : LeafCommand(
        "pin",
        "Write the request that names the device keys of a cluster's members, after looking for strangers",
        "vaultgrid cluster pin 1 --device 1=0x… --device 2=0x… --device 3=0x… --ca ca --purpose 'name the device keys' --out pin.json"
    )
{
    private readonly Argument<ClusterId> _cluster = Inputs.ClusterArgument();
    private readonly DeviceOption _devices = new("A member's device key, as the member's own host shows; given once for each");
    private readonly Option<string?> _ca = Inputs.Optional(
        "--ca DIR",
        "The CA directory, or a copy without the keys: the nodes' certificates are searched for strangers"
    );
    private readonly Option<bool> _despiteFindings = Inputs.Flag(
        "--despite-findings",
        "Write the request although a stranger may have had the cluster's keys"
    );
    private readonly Option<string?> _admins = AdminsInForce.Option();
    private readonly RequestOptions _request = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var inForce = await InForceAsync(run, run.Get(_cluster));
        var members = inForce.Members();
        var given = _devices.Read(run, members);
        var record = inForce with
        {
            Number = inForce.Number + 1,
            Predecessor = inForce.Hash(),
            Devices = DeviceOption.ForAll(members, node => given.TryGetValue(node, out var key) ? key : null),
        };
        foreach (var node in members)
            await CheckMemberAsync(run, node, given[node], inForce);

        var findings = await new StrangerSearch(run, record, run.Get(_ca)).RunAsync();
        foreach (var finding in findings)
            run.Screen.Progress($"warning: {finding}");
        if (findings.Count > 0 && !run.Get(_despiteFindings))
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.NodeForeign.Name(),
                $"a stranger may have had the keys of cluster {record.Cluster}",
                "pin it with --despite-findings; then, unless you can explain every warning, move the funds to new keys"
            );
        return await ChangeMembershipCommand.WriteAsync(run, _request, _admins, record, given, inForce);
    }

    private static async Task<MembershipRecord> InForceAsync(Invocation run, ClusterId cluster)
    {
        var status = await run.Grid.GetClusterAsync(cluster, run.Cancellation).OrEnd();
        if (status.Membership is null)
            throw CommandEndedException.Usage($"cluster {cluster} has no members yet", "give --device to 'vaultgrid cluster create'");
        var record = await MembershipInForce.FindAsync(run, cluster)
            ?? throw Refused(
                RefusalCode.InputUnsupported,
                $"no node of cluster {cluster} tells its records: upgrade silos and enclaves first"
            );
        return record.Devices is null
            ? record
            : throw Refused(
                RefusalCode.StateConflict,
                $"cluster {cluster} is pinned already: record {record.Number} names its device keys"
            );
    }

    // A member that can't take the record would be left behind for good, and may be the witness that the others wait for.
    private static async Task CheckMemberAsync(Invocation run, NodeId node, Hash256 key, MembershipRecord inForce)
    {
        var query = new StateQuery(RandomNumberGenerator.GetBytes(Hash256.Length));
        if (!(await run.Grid.GetNodeStateAsync(node, query, run.Cancellation)).Is(out var said, out var refusal))
        {
            throw refusal.Code == RefusalCode.InputUnsupported
                ? Refused(
                    refusal.Code,
                    $"node {node} runs an old program, which can't read a record that names device keys: upgrade it first"
                )
                : Refused(refusal.Code, $"every member must answer, and node {node} doesn't: {refusal.Detail}");
        }

        var device = RoleCertificate.Parse(said.Certificate.Span).OrEnd($"the certificate of node {node}").Key;
        if (device.Hash != key || !device.VerifiesStatement(said.Statement.Span, said.Signature.Span))
            throw DeviceOption.Differs($"node {node} answers with another device key", key);
        var state = StateStatement.Parse(said.Statement.Span).OrEnd($"the statement of node {node}");
        if (state.Node != node || !state.Query.Equals(query) || state.Membership != inForce.Hash())
            throw Refused(RefusalCode.StateStale, $"node {node} doesn't show that it is under membership record {inForce.Number}");
    }

    private static CommandEndedException Refused(RefusalCode code, string detail) =>
        CommandEndedException.Refused(new Refusal(code, detail));
}

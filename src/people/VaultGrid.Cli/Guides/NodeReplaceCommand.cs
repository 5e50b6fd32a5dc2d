using System.CommandLine;
using VaultGrid.Cli.Clusters;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Hosts;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Guides.Steps;

namespace VaultGrid.Cli.Guides;

/// <summary>After the loss of a node (docs/backup.md): an empty enclave takes its number, and gets the cluster's keys.</summary>
internal sealed class NodeReplaceCommand : GuideCommand
{
    private const string Described = "the description";

    private readonly Argument<NodeId> _node;

    public NodeReplaceCommand()
        : this(Inputs.NodeArgument()) { }

    private NodeReplaceCommand(Argument<NodeId> node)
        : base(
            "replace",
            "Replace a lost node by an empty enclave: does your part, and says who is next",
            "vaultgrid node replace 1/3 replace --as operator",
            node
        ) => _node = node;

    protected override string Typed(Invocation run) => $"vaultgrid node replace {run.Get(_node)}";

    protected override void Remind(Turn turn)
    {
        if (turn.Me == Participant.Operator && !turn.Folder.Find("*.csr").Any() && OwnDescription(turn) is { } grid)
            turn.Result("fingerprint", $"fingerprint of {Described}", Comparison.FingerprintOf(grid.Canonical));
    }

    protected override IReadOnlyList<Step> Plan(Turn turn)
    {
        var (run, node) = (turn.Run, turn.Run.Get(_node));
        var nodes = new NewNodes(turn, [node]);
        var admins = FolderPolicy.In(turn.Folder) is [.., var newest] ? newest.Policy : null;
        var name = $"members-{node.Cluster}-{node.Index}";
        var agenda = new Agenda(turn, admins, [new Motion(name, $"the new device key of node {node}", ChangeAsync, IsAsPlanned)]);
        return
        [
            Step.Of(Participant.Operator, "put what the new node must obey into the folder", IsPrepared, () => PrepareAsync(turn, node)),
            .. HostStep(turn, node),
            Step.Of(Participant.Operator, "provision the empty enclave", () => nodes.AreProvisioned, ProvisionAsync),
            nodes.Sign(),
            Step.Of(Participant.Operator, "install the certificate, and ask for the change of members", () => agenda.IsWritten, AskAsync),
            agenda.Approve("compare the device key, and approve it", () => nodes.VerifyAsAdmin(admins!, [node])),
            Finish.With(turn, "have the members copy their keys to it", nodes, JoinAsync),
        ];

        bool IsPrepared() => admins is not null && File.Exists(turn.Folder.Bundle);

        async Task ProvisionAsync()
        {
            await nodes.AwaitEmptyAsync();
            await nodes.ProvisionAsync();
        }

        async Task AskAsync()
        {
            await nodes.InstallAsync();
            await agenda.WriteAsync();
        }

        async Task<string[]> ChangeAsync()
        {
            var numbers = string.Join(',', (await InForceAsync(run, node)).Nodes);
            return
            [
                "request",
                "new",
                "change-membership",
                "--cluster",
                $"{node.Cluster}",
                "--nodes",
                numbers,
                "--device",
                $"{node}={nodes.RequestOf(node).Key.Hash}",
            ];
        }

        // The members refuse a request under another policy than the one in force, and a record with a false predecessor.
        bool IsAsPlanned(RequestFile file) =>
            file.Request.Request is ChangeMembershipRequest change
            && change.Policy == admins!.Hash()
            && InForceFile
                .Read(Agenda.PathOf(turn.Folder, name))
                .Select(document => MembershipRecord.Parse(document.Span).Is(out var record, out _) ? record : null)
                .Any(before =>
                    before?.DeviceOf(node) is not null && Replacing(before, node, nodes.First.Key.Hash).Hash() == change.Membership
                );

        async Task JoinAsync()
        {
            // The lists come last: a lone survivor has no witness for them, and would take no other step while it waits for one.
            await agenda.ExecuteAsync();
            await nodes.PublishAsync();
            await ConfirmAsync(turn, node);
        }
    }

    private static MembershipRecord Replacing(MembershipRecord before, NodeId node, Hash256 key) =>
        before with
        {
            Number = before.Number + 1,
            Predecessor = before.Hash(),
            Devices = NamedDevices.Of(before.Members().Select(member => member == node ? key : before.DeviceOf(member)!.Value)),
        };

    private static GridDescription? OwnDescription(Turn turn) =>
        turn.Home[$"{OwnDirectory.Kit}/grid.json"] is var path && File.Exists(path) ? GridFile.Read(path) : null;

    private static DescribedHost? HostOf(GridDescription grid, NodeId node) =>
        grid.Deployment == Deployment.Kubernetes ? null : grid.Hosts.FirstOrDefault(host => host.Nodes.Contains(node));

    // The policies are the grid's word here. The officer and the administrators check the one in force, and that names the others.
    private static async Task PrepareAsync(Turn turn, NodeId node)
    {
        var run = turn.Run;
        _ = await InForceAsync(run, node);
        var history = await run.Grid.GetClusterRecordsAsync(node.Cluster, run.Cancellation).OrEnd();
        var policies = history
            .Policies.Concat(history.Records.Select(record => record.Document))
            .Select(document => KeyPolicy.Parse(document.Span).Is(out var policy, out _) ? policy : null)
            .OfType<KeyPolicy>();
        foreach (var policy in policies.Where(policy => policy.KeyId == KeyId.Provisioning))
            FolderPolicy.Write(turn.Folder, policy);

        // The host has a part only where there is no empty enclave yet.
        var phase = (await run.Grid.GetNodeAsync(node, run.Cancellation)).Is(out var status, out _) ? status.Phase : null;
        if (phase == "member")
            turn.Did($"warning: the grid shows node {node} as a member that answers: is it the one that was lost?");
        if (phase != "unprovisioned" && OwnDescription(turn) is { } grid && HostOf(grid, node) is not null)
            DurableFile.Write(turn.Folder.Description, grid.Text);
        DurableFile.Write(turn.Folder.Bundle, run.Authorities.Current.ToBundle().ToPem());
    }

    private static IEnumerable<Step> HostStep(Turn turn, NodeId node)
    {
        var grid = File.Exists(turn.Folder.Description) ? GridFile.Read(turn.Folder.Description) : null;
        if (grid is null || HostOf(grid, node) is not { } host)
            return [];
        var (who, state) = (Participant.Host(host.Name), $"{Hash256.Sha256(grid.Canonical)}");
        return
        [
            Step.Of(
                who,
                "write this machine's files, and start an empty enclave",
                () => turn.Folder.IsMarked(who.Stem, state),
                Step.AtOnce(Write)
            ),
        ];

        void Write()
        {
            turn.Heard.Fingerprint(Described, Comparison.FingerprintOf(grid.Canonical), Participant.Operator);
            HostFiles.Write(turn, grid);
            turn.Folder.Mark(who.Stem, state);
        }
    }

    private static async Task<MembershipRecord> InForceAsync(Invocation run, NodeId node) =>
        MembershipInForce.Newest(await run.Grid.GetClusterRecordsAsync(node.Cluster, run.Cancellation).OrEnd()) switch
        {
            { Devices: null } => throw CommandEndedException.Usage(
                $"cluster {node.Cluster} names no device keys",
                "run 'vaultgrid cluster pin' first"
            ),
            { } record when record.DeviceOf(node) is not null => record,
            _ => throw CommandEndedException.Usage(
                $"the grid shows no node {node} among the members of cluster {node.Cluster}",
                "if the whole cluster is lost, run 'vaultgrid grid rebuild'"
            ),
        };

    private static async Task ConfirmAsync(Turn turn, NodeId node)
    {
        var run = turn.Run;
        await turn.PatientlyAsync(async () =>
        {
            _ = await run.CallAsync("cluster", "sync", $"{node.Cluster}");
            var all = (await run.Grid.GetClusterAsync(node.Cluster, run.Cancellation).OrEnd()).Nodes;
            var status = all.Single(each => each.Node == node);
            var lacking = all.SelectMany(each => each.Keys).Select(key => key.KeyId).Except(status.Keys.Select(key => key.KeyId)).ToList();
            if (status.Phase != "member" || lacking.Count > 0)
                throw CommandEndedException.Refused(
                    new Refusal(RefusalCode.StateStale, $"node {node} is in the phase '{status.Phase}', and lacks {lacking.Count} keys")
                );
            turn.Result("node", $"node {node}", $"a member; the grid shows all keys of its cluster on it ({status.Keys.Count})");
        });
        turn.Ask("if it held a share of a shared key, run 'vaultgrid hsm replace'; if a Trust named it, write the next Trust");
    }
}

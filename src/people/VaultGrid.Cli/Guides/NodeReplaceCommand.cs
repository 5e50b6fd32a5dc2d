using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Guides.Hosts;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Guides.Replacing;
using VaultGrid.Cli.Guides.Steps;

namespace VaultGrid.Cli.Guides;

/// <summary>After the loss of nodes (docs/operate/recovery.md): empty enclaves take their numbers, their keys and their shares.</summary>
internal sealed class NodeReplaceCommand()
    : GuideCommand(
        "replace",
        "Replace lost nodes by empty enclaves, with their keys and shares: does your part, and says who is next",
        "vaultgrid node replace 1/3 replace --as operator"
    )
{
    private const string Described = "the description";

    private readonly Argument<string> _nodes = Inputs.Argument(
        "NODE",
        "The lost node, such as 1/3; or several of the same cluster, such as 1/2,1/3"
    );

    protected override string Typed(Invocation run) => $"vaultgrid node replace {string.Join(',', LostNodes(run))}";

    protected override void Remind(Turn turn)
    {
        if (turn.Me != Participant.Operator)
            return;
        if (!turn.Folder.Find("*.csr").Any() && OwnDescription(turn) is { } grid)
            turn.Result("fingerprint", $"fingerprint of {Described}", Comparison.FingerprintOf(grid.Canonical));
        HeldSurvivors.Remind(turn);
    }

    protected override IReadOnlyList<Step> Plan(Turn turn)
    {
        var lost = LostNodes(turn.Run);
        var nodes = new NewNodes(turn, lost);
        var admins = FolderPolicy.In(turn.Folder) is [.., var newest] ? newest.Policy : null;
        var members = new NewMembers(turn, lost, nodes, admins);
        var replacement = new Replacement(turn, nodes, members, admins);
        return
        [
            Step.Of(Participant.Operator, "put what the new node must obey into the folder", IsPrepared, PrepareAsync),
            .. HostStep(turn, lost),
            Step.Of(Participant.Operator, "provision the empty enclave", () => nodes.AreProvisioned, ProvisionAsync),
            nodes.Sign(),
            Step.Of(
                Participant.Operator,
                "install the certificate, and ask for the change of members and the shares",
                () => replacement.Agenda.IsWritten,
                AskAsync
            ),
            replacement.Agenda.Approve("compare the device key, and approve it", Verify),
            Finish.With(turn, "have the members give it their keys and its shares", nodes, ReplaceAsync),
            .. new FreshBackups(turn, nodes, connect: () => Task.CompletedTask).Steps(),
        ];

        bool IsPrepared() => admins is not null && File.Exists(turn.Folder.Bundle);

        async Task PrepareAsync()
        {
            _ = await members.InForceAsync();
            await FillFolderAsync(turn, lost);
        }

        async Task ProvisionAsync()
        {
            await nodes.AwaitEmptyAsync();
            await nodes.ProvisionAsync();
        }

        async Task AskAsync()
        {
            await nodes.InstallAsync();
            await replacement.AskAsync();
        }

        async Task ReplaceAsync()
        {
            await replacement.ExecuteAsync();
            await new BackupRenewal(turn, nodes).RunAsync(SharedBackup.In(turn.Home[OwnDirectory.Kit]));
        }

        void Verify()
        {
            nodes.VerifyAsAdmin(admins!, lost);
            replacement.VerifyAsAdmin();
        }
    }

    private List<NodeId> LostNodes(Invocation run)
    {
        var nodes = Inputs
            .Items(run.Get(_nodes))
            .Select(text =>
                NodeId.TryParse(text, out var node)
                    ? node
                    : throw CommandEndedException.Usage($"'{text}' is not a node: expected cluster/node, such as 1/2")
            )
            .Distinct()
            .OrderBy(node => node.Index)
            .ToList();
        return nodes.TrueForAll(node => node.Cluster == nodes[0].Cluster)
            ? nodes
            : throw CommandEndedException.Usage("these nodes are of several clusters", "replace each cluster's with a folder of its own");
    }

    private static GridDescription? OwnDescription(Turn turn) =>
        turn.Home[$"{OwnDirectory.Kit}/grid.json"] is var path && File.Exists(path) ? GridFile.Read(path) : null;

    private static List<Participant> HostsOf(GridDescription grid, IEnumerable<NodeId> nodes) =>
        grid.Deployment == Deployment.Kubernetes
            ? []
            : [.. grid.Hosts.Where(host => host.Nodes.Intersect(nodes).Any()).Select(host => Participant.Host(host.Name))];

    // The policies are the grid's word here. The officer and the administrators check the one in force, and that names the others.
    private static async Task FillFolderAsync(Turn turn, List<NodeId> lost)
    {
        var run = turn.Run;
        var history = await run.Grid.GetClusterRecordsAsync(lost[0].Cluster, run.Cancellation).OrEnd();
        var policies = history
            .Policies.Concat(history.Records.Select(record => record.Document))
            .Select(document => KeyPolicy.Parse(document.Span).Is(out var policy, out _) ? policy : null)
            .OfType<KeyPolicy>();
        foreach (var policy in policies.Where(policy => policy.KeyId == KeyId.Provisioning))
            FolderPolicy.Write(turn.Folder, policy);

        // Hosts have a part only where there is no empty enclave yet.
        var unstarted = new List<NodeId>();
        foreach (var node in lost)
        {
            var phase = (await run.Grid.GetNodeAsync(node, run.Cancellation)).Is(out var status, out _) ? status.Phase : null;
            if (phase == "member")
                turn.Did($"warning: the grid shows node {node} as a member that answers: is it the one that was lost?");
            if (phase != "unprovisioned")
                unstarted.Add(node);
        }

        if (OwnDescription(turn) is { } grid && HostsOf(grid, unstarted).Count > 0)
            DurableFile.Write(turn.Folder.Description, grid.Text);
        DurableFile.Write(turn.Folder.Bundle, run.Authorities.Current.ToBundle().ToPem());
    }

    private static IEnumerable<Step> HostStep(Turn turn, List<NodeId> lost)
    {
        var grid = File.Exists(turn.Folder.Description) ? GridFile.Read(turn.Folder.Description) : null;
        if (grid is null || HostsOf(grid, lost) is not { Count: > 0 } hosts)
            return [];
        var state = $"{Hash256.Sha256(grid.Canonical)}";
        return
        [
            new Step(
                "write this machine's files, and start an empty enclave",
                hosts,
                who => turn.Folder.IsMarked(who.Stem, state),
                Step.AtOnce(Write)
            ),
        ];

        void Write()
        {
            turn.Heard.Fingerprint(Described, Comparison.FingerprintOf(grid.Canonical), Participant.Operator);
            HostFiles.Write(turn, grid, goesOn: true);
            turn.Folder.Mark(turn.Me!.Stem, state);
        }
    }
}

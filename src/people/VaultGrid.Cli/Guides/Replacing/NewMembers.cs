using VaultGrid.Cli.Clusters;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Guides.Replacing;

/// <summary>The change of members that puts new enclaves in the places of lost ones, and the keys that members copy to them.</summary>
/// <param name="turn">The run.</param>
/// <param name="replaced">The nodes, all of one cluster.</param>
/// <param name="nodes">Their new enclaves.</param>
/// <param name="admins">The administrators' policy in force; null until the folder says.</param>
internal sealed class NewMembers(Turn turn, IReadOnlyList<NodeId> replaced, NewNodes nodes, KeyPolicy? admins)
{
    private const string Rebuild = "if the whole cluster is lost, run 'vaultgrid grid rebuild'";

    public Motion Motion => new(Name, $"the new device key of node {string.Join(", ", replaced)}", CommandAsync, IsAsPlanned);

    private ClusterId Cluster => replaced[0].Cluster;

    private string Name => $"members-{Cluster}-{string.Join('-', replaced.Select(node => node.Index))}";

    /// <summary>The record in force, on the grid's word. Ends the command unless it lists the nodes and a survivor.</summary>
    public async Task<MembershipRecord> InForceAsync()
    {
        var record = MembershipInForce.Newest(await turn.Run.Grid.GetClusterRecordsAsync(Cluster, turn.Run.Cancellation).OrEnd());
        if (record is { Devices: null })
            throw CommandEndedException.Usage($"cluster {Cluster} names no device keys", "run 'vaultgrid cluster pin' first");
        if (replaced.Where(node => record?.DeviceOf(node) is null).ToList() is [var stranger, ..])
            throw CommandEndedException.Usage($"the grid shows no node {stranger} among the members of cluster {Cluster}", Rebuild);
        return record!.Nodes.Length > replaced.Count
            ? record
            : throw CommandEndedException.Usage($"no member of cluster {Cluster} would be left to give the new nodes its keys", Rebuild);
    }

    /// <summary>Brings the nodes into step as far as they can be, and asks them.</summary>
    public async Task<ClusterSurvey> SurveyAsync()
    {
        await SynchroniseAsync();
        var status = await turn.Run.Grid.GetClusterAsync(Cluster, turn.Run.Cancellation).OrEnd();

        // New nodes alone would take a second record of a number that a silent or half-admitted node has taken already.
        if (!status.Nodes.Any(node => node.Phase == "member" || (node.Phase == "held" && !replaced.Contains(node.Node))))
            throw Behind($"no member of cluster {Cluster} answers", $"start one; {Rebuild}");
        return new ClusterSurvey(Following(await InForceAsync()), status.Nodes, replaced);
    }

    /// <summary>Has the change carried out. A member that is absent can't confirm it, and doesn't hold up the others' keys.</summary>
    public async Task ExecuteAsync(Agenda agenda, ClusterSurvey before)
    {
        if (agenda.IsExecuted(Motion))
            return;
        await agenda.UseAsync(Motion, (_, approved) => turn.PatientlyAsync(() => ExecuteAsync(approved, before.Absent)));
        turn.Did($"done: {Motion.Purpose}");
    }

    /// <summary>Waits until all nodes that are there serve as members.</summary>
    public async Task<ClusterSurvey> AwaitAsync()
    {
        ClusterSurvey? survey = null;
        var all = (await InForceAsync()).Members();
        await turn.PatientlyAsync(async () =>
        {
            survey = await SurveyAsync();
            if (all.Except(survey.Absent).Where(node => survey.PhaseOf(node) != "member").ToList() is [var late, ..])
                throw Behind(
                    $"node {late} is in the phase '{StateWords.OfNode(survey.PhaseOf(late))}'",
                    "its log says why; if its store was rolled back, see 'vaultgrid node restore'"
                );
        });
        return survey!;
    }

    /// <summary>Waits until the new nodes have the cluster's own keys, and its parts of dealt ones.</summary>
    public async Task AwaitCopiesAsync()
    {
        var count = 0;
        await turn.PatientlyAsync(async () =>
        {
            await SynchroniseAsync();
            var all = await KeyText.AllAsync(turn.Run, Cluster);
            var copied = all.Where(key => !(KeyKinds.TryParse(key.Kind, out var kind) && kind.IsShared())).ToList();
            if (copied.Find(key => replaced.Except(key.Holders).Any()) is { } lacking)
                throw Behind(
                    $"node {string.Join(", ", replaced.Except(lacking.Holders))} doesn't have '{lacking.KeyId}'",
                    "'vaultgrid cluster sync' says why; if only lost nodes had the key, bring it back with 'vaultgrid key restore'"
                );
            count = copied.Count;
        });
        foreach (var node in replaced)
            turn.Result("node", $"node {node}", $"a member; the grid shows all copied and dealt keys of its cluster on it ({count})");
    }

    private static CommandEndedException Behind(string what, string hint) =>
        new(ExitCode.Refused, RefusalCode.StateStale.Name(), what, hint);

    // It is refused while any member is behind, which a lost one always is. What came of it is asked afterwards.
    private async Task SynchroniseAsync() => _ = await turn.Run.Grid.SynchroniseAsync(Cluster, turn.Run.Cancellation);

    private async Task ExecuteAsync(string[] approved, IReadOnlyList<NodeId> absent)
    {
        await SynchroniseAsync();
        var executed = await turn.Run.CallAsync(["request", "execute", .. approved]);
        var unconfirmed = (executed.Json["unconfirmed"]?.AsArray() ?? []).Select(each => NodeId.Parse((string)each!["node"]!));
        if (unconfirmed.Except(absent).ToList() is { Count: > 0 } late)
            throw new CommandEndedException(
                ExitCode.Unconfirmed,
                RefusalCode.GridUnverified.Name(),
                $"node {string.Join(", ", late)} has not confirmed {Motion.Purpose}",
                "'vaultgrid cluster sync' says why; then run this again"
            );
    }

    private async Task<string[]> CommandAsync() =>
        [
            .. (string[])["request", "new", "change-membership", "--cluster", $"{Cluster}"],
            .. (string[])["--nodes", string.Join(',', (await InForceAsync()).Nodes)],
            .. replaced.SelectMany(node => new[] { "--device", $"{node}={nodes.RequestOf(node).Key.Hash}" }),
        ];

    // The members refuse a request under another policy than the one in force, and a record with a false predecessor.
    private bool IsAsPlanned(RequestFile file) =>
        file.Request.Request is ChangeMembershipRequest change
        && change.Policy == admins!.Hash()
        && InForceFile
            .Read(Agenda.PathOf(turn.Folder, Name))
            .Select(document => MembershipRecord.Parse(document.Span).Is(out var record, out _) ? record : null)
            .Any(before => replaced.All(node => before?.DeviceOf(node) is not null) && Following(before!).Hash() == change.Membership);

    private MembershipRecord Following(MembershipRecord before) =>
        before with
        {
            Number = before.Number + 1,
            Predecessor = before.Hash(),
            Devices = NamedDevices.Of(
                before.Members().Select(node => replaced.Contains(node) ? nodes.RequestOf(node).Key.Hash : before.DeviceOf(node)!.Value)
            ),
        };
}

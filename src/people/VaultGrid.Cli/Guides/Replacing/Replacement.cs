using VaultGrid.Cli.Guides.Steps;

namespace VaultGrid.Cli.Guides.Replacing;

/// <summary>All that one sitting of administrators approves for some new nodes, and the order in which it is carried out.</summary>
internal sealed class Replacement
{
    private readonly Turn _turn;
    private readonly NewNodes _nodes;
    private readonly NewMembers _members;
    private readonly KeyPolicy? _admins;
    private readonly ReplacementPlan _plan;
    private readonly HeldSurvivors _survivors;
    private readonly ShareRepairs _repairs;
    private readonly KeyRestores _restores;
    private readonly KeyRefreshes _refreshes;

    /// <summary>As the folder has it.</summary>
    public Replacement(Turn turn, NewNodes nodes, NewMembers members, KeyPolicy? admins)
        : this(turn, nodes, members, admins, ReplacementPlan.In(turn.Folder)) { }

    private Replacement(Turn turn, NewNodes nodes, NewMembers members, KeyPolicy? admins, ReplacementPlan plan)
    {
        (_turn, _nodes, _members, _admins, _plan) = (turn, nodes, members, admins, plan);
        (_survivors, _repairs) = (new HeldSurvivors(turn, plan.Held, admins), new ShareRepairs(turn, plan.Shares, admins));
        _restores = new KeyRestores(turn, plan.Restores, admins);
        _refreshes = new KeyRefreshes(turn, plan.Refreshes, admins);
        Agenda = new Agenda(
            turn,
            admins,
            [.. _survivors.Motions, members.Motion, .. _repairs.Motions, .. _restores.Motions, .. _refreshes.Motions]
        );
    }

    public Agenda Agenda { get; }

    /// <summary>Finds out what has to be approved, and writes the requests.</summary>
    public async Task AskAsync() => await AskAsync(await NeededAsync(await _members.SurveyAsync()));

    /// <summary>An administrator's check of what the plan adds to the new nodes.</summary>
    public void VerifyAsAdmin()
    {
        _survivors.VerifyAsAdmin();
        _repairs.VerifyAsAdmin();
        _restores.VerifyAsAdmin();
    }

    public async Task ExecuteAsync()
    {
        var before = await _members.SurveyAsync();
        if (before.Held.Except(_plan.Held).Any())
            await AskAgainAsync(await NeededAsync(before));
        await _survivors.RestoreAroundAsync(Agenda, before, () => _members.ExecuteAsync(Agenda, before));

        var cluster = await _members.AwaitAsync();
        var mending = new KeyMending(_turn, cluster, Agenda, _repairs, _refreshes);
        try
        {
            await _restores.ExecuteAsync(Agenda);
        }
        finally
        {
            await mending.RunAsync();
        }

        // The lists come last: until a key is refreshed, the new nodes may need the lost ones' votes to accept its version.
        await _nodes.PublishAsync();
        var needed = await NeededAsync(cluster);
        if (!_plan.Covers(needed) || needed.Restores.Count > 0 || needed.Refreshes.Count > 0)
        {
            // A restore that is still needed has not worked, whatever the grid answered.
            foreach (var motion in new KeyRestores(_turn, needed.Restores, _admins).Motions)
                Agenda.Discard(motion);
            await AskAgainAsync(needed);
        }

        await _members.AwaitCopiesAsync();
        _restores.CheckNoneIsMissing();
        await mending.ReportAsync();
        foreach (var node in cluster.Absent)
            _turn.Ask($"node {node} doesn't answer, and may not know of this change: start it, or replace it too");
        _turn.Ask($"if a Trust names node {string.Join(", ", cluster.Replaced)}, write the next Trust");
        await LedgerHandOver.AwaitAsync(_turn, cluster.Replaced);
    }

    private async Task<ReplacementPlan> NeededAsync(ClusterSurvey cluster)
    {
        var keys = (await KeySurvey.ReadAllAsync(_turn.Run, cluster)).Where(key => !key.IsAcrossSites).ToList();
        var restores = await _restores.NeededAsync(cluster, keys.Where(key => key.NeedsRestore));

        // A key that can't be restored yet gets its holders back at least.
        var repaired = keys.Where(key => key.CanBeRepaired)
            .ExceptBy(restores.Select(restore => restore.Key), key => key.Status.Key)
            .ToList();
        return new(
            cluster.Held,
            [.. repaired.SelectMany(key => key.Lost)],
            restores,
            [.. repaired.Where(_refreshes.NeedsRequest).Select(key => key.Refresh)]
        );
    }

    private async Task AskAsync(ReplacementPlan plan)
    {
        var asked = new Replacement(_turn, _nodes, _members, _admins, plan);
        asked._survivors.Note();
        plan.Write(_turn.Folder);
        await asked.Agenda.WriteAsync();
    }

    private async Task AskAgainAsync(ReplacementPlan plan)
    {
        await AskAsync(plan);
        throw new CommandEndedException(
            ExitCode.Refused,
            RefusalCode.ApprovalQuorum.Name(),
            "the grid has changed since the requests were written, and needs more than was approved",
            "the folder has the new requests: run this again to see who is next"
        );
    }
}

namespace VaultGrid.Grains.Tests.Clusters;

/// <summary>Of two approved successors of a cluster key's policy, one wins at every node, whichever node the other comes to.</summary>
[OnLoop]
public sealed class CompetingChangeTests
{
    private static readonly NodeId One = NodeId.Parse("1/1"),
        Two = NodeId.Parse("1/2");

    private readonly WatchedCalls _calls = new();

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Fact]
    public async Task Rival_does_not_begin_at_a_node_that_missed_the_winner()
    {
        await using var site = await StartAsync();
        Assert.Null((await site.AskAsync(One, CallFor(site, site.Policy.Next()))).Refusal);
        await ReportFirstNodeDownAsync(site);

        Assert.NotNull((await ChangeAsync(site, RivalOf(site))).Refusal);
        await AssertInStepAsync(site);
    }

    [Fact]
    public async Task Rival_does_not_fail_over_to_a_node_that_missed_the_winner()
    {
        await using var site = await StartAsync();
        var before = (await site.AskAsync(One, new StatusCall())).Value;
        Assert.Null((await site.AskAsync(One, CallFor(site, site.Policy.Next()))).Refusal);

        // The winner shows only once the loser has been routed, and the loser's refusal is lost.
        _calls.Misreports = (node, status) => node == One ? before : status;
        _calls.Refuses = (node, kind) =>
        {
            if (node != One || kind != EnclaveCallKind.Perform)
                return null;
            (_calls.Misreports, _calls.Refuses) = (null, null);
            return RefusalCode.EnclaveDetached;
        };

        Assert.NotNull((await ChangeAsync(site, RivalOf(site))).Refusal);
        await AssertInStepAsync(site);
    }

    [Fact]
    public async Task Rival_does_not_go_to_a_node_that_missed_the_winner_because_another_site_names_it()
    {
        await using var site = await StartAsync();
        Assert.Null((await site.AskAsync(One, CallFor(site, site.Policy.Next()))).Refusal);
        var rival = CallFor(site, RivalOf(site));
        var approvals = rival.Approvals.Select(approval => new GivenApproval(approval.Certificate, approval.Signature));
        var door = site.Grains.GetGrain<IClusterBridgeGrain>(VaultSite.Cluster.ToString());

        var answer = await door.PerformAsync(new PerformApproved(rival.Request, [.. approvals], rival.Document, Two), Cancellation);

        Assert.Equal(RefusalCode.PolicySuperseded, answer.ToOutcome().Code());
        await AssertInStepAsync(site);
    }

    [Fact]
    public async Task Rival_loses_to_a_change_that_waits_for_the_returning_node_as_its_witness()
    {
        await using var site = await StartAsync();
        await site.Enclave("1/1").KillAsync();
        Assert.Equal(RefusalCode.WitnessPending, (await ChangeAsync(site, site.Policy.Next())).Code());
        await site.Enclave("1/1").LaunchAsync();

        Assert.Equal(RefusalCode.PolicySuperseded, (await ChangeAsync(site, RivalOf(site))).Code());
        await AssertInStepAsync(site);
    }

    [Fact]
    public async Task Retried_rival_loses_to_a_change_that_waits_for_its_witness()
    {
        await using var site = await StartAsync();
        var rival = RivalOf(site);
        var (submission, approvals) = site.Approved(site.Admins.ChangePolicy(site.Key, site.Policy, rival), rival.ToUtf8());

        // A retry begins at the node of the last attempt.
        _calls.Refuses = (node, kind) =>
            node == One ? RefusalCode.EnclaveDetached
            : kind == EnclaveCallKind.Perform ? RefusalCode.EnclaveBusy
            : null;
        Assert.Equal(RefusalCode.EnclaveBusy, (await site.Grid.ExecuteApprovedAsync(submission, approvals, Cancellation)).Code());
        _calls.Refuses = (node, _) => node == Two ? RefusalCode.EnclaveDetached : null;
        Assert.Equal(RefusalCode.WitnessPending, (await ChangeAsync(site, site.Policy.Next())).Code());
        _calls.Refuses = null;

        Assert.Equal(RefusalCode.PolicySuperseded, (await site.Grid.ExecuteApprovedAsync(submission, approvals, Cancellation)).Code());
        await AssertInStepAsync(site);
    }

    [Fact]
    public async Task Simultaneous_changes_meet_at_one_node_after_another_was_reported_down()
    {
        await using var site = await StartAsync();
        await ReportFirstNodeDownAsync(site);
        var rivalEnded = new TaskCompletionSource();
        var asked = new List<NodeId>();
        _calls.Delays = (node, kind) =>
        {
            if (kind != EnclaveCallKind.Perform)
                return null;
            asked.Add(node);
            return asked.Count == 1 ? rivalEnded.Task : null;
        };
        var overtaken = ChangeAsync(site, site.Policy.Next());
        await Wait.UntilAsync("the first change is on its way", () => asked.Count == 1);

        (await ChangeAsync(site, RivalOf(site))).EnsureDone();
        rivalEnded.SetResult();

        Assert.Equal(RefusalCode.PolicySuperseded, (await overtaken).Code());
        Assert.Single(asked.Distinct());
        await AssertInStepAsync(site);
    }

    // Without checks, nothing happens behind a test's back.
    private async Task<VaultSite> StartAsync()
    {
        var site = await VaultSite.StartClustersAsync(1, 2, _calls.Attach, ("VaultGrid:Grains:CheckEvery", "00:30:00"));
        await site.MakeKeyAsync();
        return site;
    }

    // Any call that loses an answer reports this, and the other node then comes first.
    private static Task ReportFirstNodeDownAsync(VaultSite site) =>
        site.Grains.GetGrain<IClusterGrain>(VaultSite.Cluster.ToString()).ReportDownAsync(One, Cancellation);

    private static KeyPolicy RivalOf(VaultSite site) => site.Policy.Next() with { Quorum = 1 };

    private static PerformCall CallFor(VaultSite site, KeyPolicy next) =>
        site.Admins.Approved(site.Admins.ChangePolicy(site.Key, site.Policy, next), next.ToUtf8());

    private static Task<Outcome<RequestStatus>> ChangeAsync(VaultSite site, KeyPolicy next) =>
        site.ExecuteAsync(site.Admins.ChangePolicy(site.Key, site.Policy, next), next.ToUtf8());

    private static async Task AssertInStepAsync(VaultSite site) =>
        Assert.Null((await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation)).Refusal);
}

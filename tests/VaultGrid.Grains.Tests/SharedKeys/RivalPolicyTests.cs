using VaultGrid.Grains.Tests.Clusters;

namespace VaultGrid.Grains.Tests.SharedKeys;

[OnLoop, Long]
public sealed class RivalPolicyTests
{
    private readonly WatchedCalls _calls = new();

    [Theory, InlineData(3), InlineData(4)]
    public async Task Rival_of_a_change_that_one_holder_has_taken_reaches_nobody(int holders)
    {
        await using var site = await VaultSite.StartClustersAsync(1, holders, _calls.Attach);
        var (key, winner, executeRival) = await ChangeAtOneHolderAsync(site);

        Lose((node, kind) => kind == EnclaveCallKind.DescribeHolding && node.Index > 1);
        Assert.Equal(RefusalCode.GridUnavailable, await executeRival());
        Lose((_, kind) => kind == EnclaveCallKind.DescribeKey);
        Assert.Equal(RefusalCode.GridUnavailable, await executeRival());
        Lose((node, _) => node.Index == 1);
        Assert.Equal(RefusalCode.GridUnavailable, await executeRival());
        _calls.Refuses = null;
        Assert.Equal(RefusalCode.PolicySuperseded, await executeRival());

        foreach (var enclave in site.Enclaves)
            Assert.Equal(winner, await PolicyAtAsync(site, enclave.Node, key));
    }

    [Fact]
    public async Task Change_that_has_lost_is_not_shown_to_a_holder_that_missed_the_winner()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 3, _calls.Attach);
        var (key, first) = await site.MakeSharedAsync("vault");
        var (winner, loser) = (first.Next() with { Refresh = TimeSpan.FromDays(30) }, first.Next());
        Lose((node, _) => node.Index == 3);
        Assert.Null((await site.ExecuteAsync(site.Admins.ChangePolicy(key, first, winner), winner.ToUtf8())).Refusal);

        _calls.Refuses = null;
        var refused = await site.ExecuteAsync(site.Admins.ChangePolicy(key, first, loser), loser.ToUtf8());

        Assert.Equal(RefusalCode.PolicySuperseded, refused.Refusal?.Code);
        Assert.NotEqual(loser.Hash(), await PolicyAtAsync(site, site.Enclaves[2].Node, key));
    }

    [Fact]
    public async Task Holder_that_never_shows_its_policy_delays_another_change_by_two_minutes()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 3, _calls.Attach);
        var (_, _, executeRival) = await ChangeAtOneHolderAsync(site);
        Lose((node, kind) => kind == EnclaveCallKind.DescribeKey && node.Index == 1);

        for (var minutes = 0; minutes < 2; minutes++)
        {
            Assert.Equal(RefusalCode.GridUnavailable, await executeRival());
            await Task.Delay(TimeSpan.FromSeconds(61), TestClock.Current, VaultSite.Cancellation);
        }

        Assert.Null(await executeRival());
    }

    [Theory]
    [InlineData(RefusalCode.WitnessPending, RefusalCode.StateStale)]
    [InlineData(RefusalCode.EnclaveDetached, RefusalCode.EnclaveDetached)]
    public async Task Rival_of_a_change_that_one_holder_may_have_stored_reaches_nobody(RefusalCode one, RefusalCode others)
    {
        await using var site = await VaultSite.StartClustersAsync(1, 3, _calls.Attach);
        var (key, first) = await site.MakeSharedAsync("vault");
        var (stored, rival) = (first.Next() with { Refresh = TimeSpan.FromDays(30) }, first.Next());

        _calls.Refuses = (node, kind) =>
            kind != EnclaveCallKind.Perform ? null
            : node.Index == 1 ? one
            : others;
        Assert.NotNull((await site.ExecuteAsync(site.Admins.ChangePolicy(key, first, stored), stored.ToUtf8())).Refusal);

        _calls.Refuses = null;
        var refused = await site.ExecuteAsync(site.Admins.ChangePolicy(key, first, rival), rival.ToUtf8());
        Assert.Equal(RefusalCode.GridUnavailable, refused.Refusal?.Code);
    }

    private static async Task<Hash256> PolicyAtAsync(VaultSite site, NodeId node, Hash256 key) =>
        HoldingStatement.Parse((await site.AskAsync(node, new DescribeHoldingCall(key))).Value.Statement.Span).Value.Policy;

    private async Task<(Hash256 Key, Hash256 Policy, Func<Task<RefusalCode?>> ExecuteRival)> ChangeAtOneHolderAsync(VaultSite site)
    {
        var (key, first) = await site.MakeSharedAsync("vault");
        var taken = first.Next() with { Refresh = TimeSpan.FromDays(30) };
        var rival = first.Next() with { Refresh = TimeSpan.FromDays(60) };

        // The others refuse for good, so that only the first holder's statements tell of the change.
        _calls.Refuses = (node, kind) =>
            kind == EnclaveCallKind.DescribeKey ? RefusalCode.EnclaveDetached
            : kind == EnclaveCallKind.Perform && node.Index > 1 ? RefusalCode.ApprovalQuorum
            : null;
        Assert.NotNull((await site.ExecuteAsync(site.Admins.ChangePolicy(key, first, taken), taken.ToUtf8())).Refusal);

        var request = site.Admins.ChangePolicy(key, first, rival);
        return (key, taken.Hash(), async () => (await site.ExecuteAsync(request, rival.ToUtf8())).Refusal?.Code);
    }

    private void Lose(Func<NodeId, EnclaveCallKind, bool> isLost) =>
        _calls.Refuses = (node, kind) => isLost(node, kind) ? RefusalCode.EnclaveDetached : null;
}

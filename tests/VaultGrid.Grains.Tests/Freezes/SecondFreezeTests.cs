using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>A key is frozen for a false alarm, a lift is written, and another administrator freezes it again.</summary>
[OnLoop, Long]
public sealed class SecondFreezeTests : SimulatedDeskTests
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private Site Home => Scene.Estate.Home;

    private Administrators Admins => Scene.Estate.Admins;

    private ulong Now => (ulong)Scene.World.Clock.GetUtcNow().ToUnixTimeSeconds();

    [Theory]
    [InlineData("schnorr", true, false), InlineData("schnorr", false, true), InlineData("cluster-key", false, false)]
    [InlineData("schnorr+four-holders", true, true), InlineData("schnorr+four-holders", false, false)]
    public async Task Lift_that_was_written_before_a_freeze_ends_nothing(string features, bool isDated, bool isExecutedByGrid)
    {
        await OpenAsync(features);
        var first = Admins.Papers.Admins[0].Freeze(Scene.Key.Key);
        await FreezeAsync(first);
        var (policy, holders) = await Scene.Key.DescribeAsync(Home);
        var next = policy.Lifting(first);
        var lift = Admins.Approve(Administrators.For(Admins.Papers.ChangePolicy(first.Key, policy, next), holders));
        Scene.Estate.Judge.Order.Executing(next);
        var submission = new RequestSubmission(lift.Request, next.ToUtf8());
        var filed = isExecutedByGrid
            ? await Home.Grid.SubmitAsync(submission with { ExecuteWhenApproved = true }, Cancellation).OrSetback()
            : null;
        await Scene.World.SleepAsync(20);

        var second = Admins.Papers.Admins[2].Freeze(first.Key, round: isDated ? Now : 0);
        var shown = await FreezeAsync(second);
        Assert.Equal((second, second.Signer()), (shown.ToFreeze(first.Key), shown.By));
        Assert.Equal(shown.Round, (await FreezeAsync(first)).Round);
        Assert.Equal(shown.Round, (await FreezeAsync(second)).Round);

        if (filed is null)
            _ = await Home.Grid.ExecuteApprovedAsync(submission, lift.Approvals, Cancellation);
        foreach (var yes in filed is null ? [] : lift.Approvals)
            _ = await Home.Grid.ApproveAsync(filed!.RequestId, yes, Cancellation);
        await Scene.World.SleepAsync(20);

        var standing = Assert.Single((await Home.Grid.GetFreezesAsync(Home.Cluster, first.Key, Cancellation)).Value.Items);
        Assert.Empty(standing.Lacking);
        Assert.Contains("key.frozen", await Scene.SignAsync(Home).WhyNot(), StringComparison.Ordinal);

        await Scene.Key.ChangeRoutinelyAsync(Home, inForce => inForce.Lifting(first with { Mark = new(null, standing.Round) }));
        await InsistAsync("a signature", () => Scene.SignAsync(Home));
        await Scene.World.SleepAsync(20);
        var told = await Home.Grid.Events.ListAsync(new() { Types = [EventTypes.KeyFrozen, EventTypes.KeyUnfrozen] }, Cancellation);
        Assert.Equal([EventTypes.KeyFrozen, EventTypes.KeyFrozen, EventTypes.KeyUnfrozen], told.Value.Items.Select(news => news.Type));
    }

    [Fact]
    public async Task Silo_takes_no_round_from_the_far_future()
    {
        await OpenAsync("cluster-key");
        var freeze = FreezeSubmission.Of(Admins.Papers.Admins[0].Freeze(Scene.Key.Key, round: Now + 100_000));

        var answer = await Home.Grid.FreezeKeyAsync(Home.Cluster, Scene.Key.Key, freeze, Cancellation);

        Assert.Equal(RefusalCode.InputMalformed, answer.Refusal?.Code);
    }

    private async Task<FreezeStatus> FreezeAsync(KeyFreeze freeze) =>
        Assert.Single(
            (await Home.Grid.FreezeKeyAsync(Home.Cluster, freeze.Key, FreezeSubmission.Of(freeze), Cancellation).OrSetback()).Items
        );
}

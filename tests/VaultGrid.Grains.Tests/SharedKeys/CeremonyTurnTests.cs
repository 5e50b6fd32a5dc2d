namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>Ceremonies that members are bound by end before others begin, whoever asks, and whatever became of who asked first.</summary>
[OnLoop]
public sealed class CeremonyTurnTests
{
    private static readonly (string, string)[] Impatient =
    [
        ("VaultGrid:Grains:SharedKeys:CeremonyDeadline", "00:00:02"),
        ("VaultGrid:Grains:SharedKeys:CeremonyPatience", "00:00:00.200"),
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_new_key_that_was_voted_for_before_its_deadline_is_made_when_somebody_asks_for_its_name_again(bool isSameRequest)
    {
        var lost = new LostMessages { Loses = (_, message) => message.Kind == CeremonyMessageKind.Vote };
        await using var site = await VaultSite.StartClustersAsync(1, 4, lost.Attach, Impatient);
        var (request, policy) = site.GenerateShared("slow", KeyKind.Ed25519);
        await VaultSite.UntilAsync("they vote", async () =>
            (await site.ExecuteAsync(request, policy.ToUtf8())).Code() == RefusalCode.GridUnavailable
        );

        lost.Loses = null;
        if (isSameRequest)
            _ = await site.DoAsync(request, policy.ToUtf8());
        else
            await VaultSite.UntilAsync("the name is taken", async () =>
                (await site.ExecuteAsync(site.GenerateShared("slow", KeyKind.Ed25519).Request, policy.ToUtf8())).Code()
                == RefusalCode.KeyExists
            );
        var made = Assert.Single(
            (await site.Grid.SharedKeys.ListAsync(new SharedKeyQuery { Name = policy.KeyId }, Cancellation)).Value.Items
        );
        Assert.All(made.Holders, holder => Assert.Equal("held", holder.State));
        _ = await site.DoAsync(site.SignShared(made.Key, policy));
    }

    [Fact]
    public async Task A_new_key_that_was_made_while_nobody_heard_of_it_is_what_its_request_answers()
    {
        var lost = new LostMessages { LosesEnds = true };
        await using var site = await VaultSite.StartClustersAsync(1, 4, lost.Attach, [.. Impatient, VaultSite.WithoutWitnesses]);
        var (request, policy) = site.GenerateShared("unheard", KeyKind.Ed25519);
        Assert.NotNull((await site.ExecuteAsync(request, policy.ToUtf8())).Refusal);
        lost.LosesEnds = false;
        var key = (await site.DoAsync(request, policy.ToUtf8())).Key!.Value;
        _ = await site.DoAsync(site.SignShared(key, policy));
    }

    [Fact]
    public async Task A_refresh_that_was_voted_for_before_its_deadline_is_carried_on_by_the_next_one()
    {
        var lost = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(1, 4, lost.Attach, Impatient);
        var (key, policy) = await site.MakeSharedAsync("slow");
        var first = await site.VersionAsync(key);
        lost.Loses = (_, message) => message.Kind == CeremonyMessageKind.Vote;
        var refresh = site.RefreshShared(first);
        await VaultSite.UntilAsync("they vote", async () => (await site.ExecuteAsync(refresh)).Code() == RefusalCode.GridUnavailable);

        // The one that was asked for later replaces a version that isn't in force any more.
        lost.Loses = null;
        await VaultSite.UntilAsync("the earlier one ends", async () =>
            (await site.ExecuteAsync(site.RefreshShared(first))).Code() == RefusalCode.StateConflict
        );
        var second = await site.VersionAsync(key);
        Assert.Equal(2u, second.Number);
        _ = await site.DoAsync(site.RefreshShared(second));
        _ = await site.DoAsync(site.SignShared(key, policy));
    }

    [Fact]
    public async Task Refresh_stops_waiting_for_devices_that_nobody_approved()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 4, null, Impatient);
        var (key, _) = await site.MakeSharedAsync("wiped");
        var refresh = site.RefreshShared(await site.VersionAsync(key));
        _ = await site.ReplaceDeviceAsync(LeavingTests.Node(3));
        _ = await site.ReplaceDeviceAsync(LeavingTests.Node(4));

        await VaultSite.UntilAsync("the refusal promises no version", async () =>
            !(await site.ExecuteAsync(refresh)).Refusal!.Detail.Contains("still bringing", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task An_approved_refresh_outlasts_holders_that_have_not_got_the_last_version_yet()
    {
        var lost = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(1, 4, lost.Attach, Impatient[1]);
        var (key, policy) = await site.MakeSharedAsync("lagging");

        // 1/4 misses a refresh. 1/3 gets each holder's seal, but not the vote that follows it as a message of the same kind.
        var tending = new TaskCompletionSource();
        var seals = new Dictionary<byte, Hash256>();
        bool IsSeal(CeremonyMessage message) =>
            seals.TryAdd(message.From, Hash256.Sha256(message.Body.Span)) || seals[message.From] == Hash256.Sha256(message.Body.Span);
        lost.Holds = (_, kind) => kind == EnclaveCallKind.LearnVersion ? tending.Task : Task.CompletedTask;
        lost.LosesOpening = (node, _) => node == LeavingTests.Node(4);
        lost.Loses = (node, message) => node == LeavingTests.Node(3) && message.Kind == CeremonyMessageKind.Vote && !IsSeal(message);
        _ = await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));
        (lost.LosesOpening, lost.Loses) = (null, null);

        var next = site.RefreshShared(await site.VersionAsync(key));
        var refusal = (await site.ExecuteAsync(next)).Refusal;
        tending.SetResult();
        Assert.Equal(RefusalCode.GridUnavailable, refusal?.Code);
        Assert.Contains("1/3, 1/4", refusal!.Detail, StringComparison.Ordinal);

        await VaultSite.UntilAsync("the same request is carried out", async () => (await site.ExecuteAsync(next)).Refusal is null);
        Assert.Equal(3u, (await site.VersionAsync(key)).Number);
        _ = await site.DoAsync(site.SignShared(key, policy));
    }

    [Fact]
    public async Task Members_that_were_restarted_between_two_calls_are_brought_everything_again()
    {
        var lost = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            4,
            lost.Attach,
            Impatient[1],
            ("VaultGrid:Grains:SharedKeys:CeremonyWait", "00:00:00.500")
        );
        var refresh = site.RefreshShared(await site.VersionAsync((await site.MakeSharedAsync("forgetful")).Key));

        // As if they had forgotten the votes. Nobody has a call for who waits for votes, so none fails.
        lost.Loses = (_, message) => message.Kind == CeremonyMessageKind.Vote;
        await VaultSite.UntilAsync("all have sealed their shares", async () =>
            (await site.ExecuteAsync(refresh)).Refusal!.Detail.Contains("4 voting", StringComparison.Ordinal)
        );
        Assert.NotNull((await site.ExecuteAsync(refresh)).Refusal);
        lost.Loses = null;
        foreach (var enclave in site.Enclaves)
        {
            await enclave.KillAsync();
            await enclave.StartAsync();
        }

        _ = await site.DoAsync(refresh);
    }

    [Fact]
    public async Task A_former_holder_that_is_away_when_a_resharing_to_it_begins_takes_part_once_it_is_back()
    {
        await using var site = await VaultSite.StartClustersAsync(
            1,
            5,
            null,
            Impatient[1],
            ("VaultGrid:Grains:SharedKeys:CeremonyWait", "00:00:00.500"),
            VaultSite.WithoutWitnesses
        );
        var (key, _) = await site.MakeSharedAsync("returning");
        _ = await site.DoAsync(site.ReshareShared(await site.VersionAsync(key), [.. Enumerable.Range(2, 4).Select(LeavingTests.Node)]));
        await site.Grains.GetGrain<ISharedKeyGrain>(key.ToString()).TendAsync(Cancellation);
        _ = await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));

        await Task.WhenAll(site.Enclave("1/1").KillAsync(), site.Enclave("1/2").KillAsync());
        var back = site.ReshareShared(await site.VersionAsync(key), [.. Enumerable.Range(1, 4).Select(LeavingTests.Node)]);
        Assert.Equal(RefusalCode.GridUnavailable, (await site.ExecuteAsync(back)).Code());
        await site.Enclave("1/1").StartAsync();
        _ = await site.DoAsync(back);
    }

    [Fact]
    public async Task A_member_that_was_away_ends_a_refresh_although_the_silo_died_and_a_dealer_says_nothing_again()
    {
        var lost = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            4,
            lost.Attach,
            Impatient[1],
            ("VaultGrid:Grains:SharedKeys:CeremonyWait", "00:00:00.500"),
            VaultSite.WithoutWitnesses
        );
        var (key, policy) = await site.MakeSharedAsync("deserted");
        var refresh = site.RefreshShared(await site.VersionAsync(key));
        await site.Enclave("1/4").KillAsync();
        lost.Loses = (_, message) => message.Kind == CeremonyMessageKind.Vote;
        await VaultSite.UntilAsync("three have sealed their shares", async () =>
            (await site.ExecuteAsync(refresh)).Refusal!.Detail.Contains("3 voting", StringComparison.Ordinal)
        );

        await site.StopSiloAsync();
        await site.Enclave("1/2").KillAsync();
        await site.Enclave("1/4").StartAsync();
        lost.Loses = (_, message) => message is { Kind: CeremonyMessageKind.Vote, From: 1 };
        await site.StartSiloAsync();
        _ = await site.DoAsync(refresh);
        _ = await site.DoAsync(site.SignShared(key, policy));
    }

    [Fact]
    public async Task A_refresh_goes_on_after_the_silo_and_all_members_were_restarted_at_once()
    {
        var lost = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            4,
            lost.Attach,
            ("VaultGrid:Grains:SharedKeys:CeremonyWait", "00:00:03")
        );
        var (key, _) = await site.MakeSharedAsync("restart");
        lost.Loses = (_, message) => message.Kind == CeremonyMessageKind.Share;
        var refresh = site.RefreshShared(await site.VersionAsync(key));
        Assert.Equal(RefusalCode.GridUnavailable, (await site.ExecuteAsync(refresh)).Code());

        // Shares were sealed to session keys that nobody has any more.
        await site.StopSiloAsync();
        foreach (var enclave in site.Enclaves)
        {
            await enclave.KillAsync();
            await enclave.StartAsync();
        }

        lost.Loses = null;
        await site.StartSiloAsync();
        _ = await site.DoAsync(refresh);
        Assert.True(await site.CanSignAsync(await site.VersionAsync(key), LeavingTests.Node(1), LeavingTests.Node(4)));
    }

    [Fact]
    public async Task Two_resharings_never_divide_the_holders_among_each_other()
    {
        var lost = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(1, 6, lost.Attach, Impatient);
        var (key, _) = await site.MakeSharedAsync("both");
        var first = await site.VersionAsync(key);
        ReshareKeyRequest[] both =
        [
            site.ReshareShared(first, LeavingTests.Node(3), LeavingTests.Node(4), LeavingTests.Node(5), LeavingTests.Node(6)),
            site.ReshareShared(first, LeavingTests.Node(1), LeavingTests.Node(2), LeavingTests.Node(5), LeavingTests.Node(6)),
        ];

        // Each reaches two of the four that have to deal.
        var one = RequestDocument.Of(both[0]).Utf8;
        lost.LosesOpening = (node, opening) => node.Index <= 4 && node.Index <= 2 != PublicBytes.Equal(opening.Request.Span, one.Span);
        foreach (var begun in await Task.WhenAll(both.Select(request => site.ExecuteAsync(request))))
            Assert.True(begun.Code().IsRetriable(), begun.Refusal?.ToString());

        lost.LosesOpening = null;
        await AssertKeyGoesOnAsync(site, key, both);
    }

    [Fact]
    public async Task A_refresh_and_a_resharing_never_divide_the_holders_among_each_other()
    {
        var lost = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            6,
            lost.Attach,
            [.. Impatient, ("VaultGrid:Grains:SharedKeys:CeremonyWait", "00:00:02")]
        );
        var (key, _) = await site.MakeSharedAsync("both");
        var first = await site.VersionAsync(key);
        Request[] both =
        [
            site.RefreshShared(first),
            site.ReshareShared(first, LeavingTests.Node(3), LeavingTests.Node(4), LeavingTests.Node(5), LeavingTests.Node(6)),
        ];

        // Two of the four hear that all have their shares, and vote; the others could still deal theirs to new holders.
        lost.Loses = (node, message) =>
            message.Kind == CeremonyMessageKind.Vote || (message.Kind == CeremonyMessageKind.Acknowledgement && node.Index > 2);
        foreach (var request in both)
            Assert.NotNull((await site.ExecuteAsync(request)).Refusal);

        lost.Loses = null;
        await AssertKeyGoesOnAsync(site, key, both);
    }

    [Fact]
    public async Task A_refresh_is_not_given_up_while_those_are_away_who_may_have_voted_in_it()
    {
        var lost = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            6,
            lost.Attach,
            [.. Impatient, ("VaultGrid:Grains:SharedKeys:CeremonyWait", "00:00:02")]
        );
        var (key, _) = await site.MakeSharedAsync("away");
        var first = await site.VersionAsync(key);
        lost.Loses = (node, message) =>
            message.Kind == CeremonyMessageKind.Vote || (message.Kind == CeremonyMessageKind.Acknowledgement && node.Index <= 2);
        var refresh = site.RefreshShared(first);
        var begun = site.ExecuteAsync(refresh);
        foreach (var index in (int[])[3, 4])
        {
            await VaultSite.UntilAsync("it votes", async () =>
                (await site.AskAsync(LeavingTests.Node(index), new BindingCeremonyCall(key, null))).Refusal is null
            );
            await site.Enclave($"1/{index}").KillAsync();
        }

        Assert.Equal(RefusalCode.GridUnavailable, (await begun).Code());
        foreach (var index in (int[])[3, 4])
            await site.Enclave($"1/{index}").StartAsync();
        lost.Loses = null;

        // The two that are free could deal their shares in this one, and it would never end.
        var reshare = site.ReshareShared(first, LeavingTests.Node(1), LeavingTests.Node(2), LeavingTests.Node(5), LeavingTests.Node(6));
        _ = await site.ExecuteAsync(reshare);
        await AssertKeyGoesOnAsync(site, key, [refresh, reshare]);
    }

    [Fact]
    public async Task Whoever_asks_for_a_repair_that_another_has_had_done_hears_that_the_share_is_there()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 4, null, ("VaultGrid:Grains:SharedKeys:TendEvery", "01:00:00"));
        var (key, _) = await site.MakeSharedAsync("repair");
        await site.Enclave("1/4").KillAsync();
        _ = await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));
        await site.Enclave("1/4").StartAsync();
        var repairs = await Task.WhenAll(
            Enumerable.Range(0, 3).Select(_ => site.Grid.SharedKeys.RepairAsync(key, LeavingTests.Node(4), Cancellation))
        );
        Assert.All(repairs, repair => Assert.Equal(("done", 0), (repair.Value.State, repair.Value.Blamed.Count)));
        Assert.True(await site.CanSignAsync(await site.VersionAsync(key), LeavingTests.Node(1), LeavingTests.Node(4)));
    }

    [Fact]
    public async Task A_repair_comes_back_to_a_helper_that_failed_once_where_another_always_does()
    {
        var lost = new LostMessages();
        await using var site = await VaultSite.StartClustersAsync(
            1,
            4,
            lost.Attach,
            [.. Impatient, ("VaultGrid:Grains:SharedKeys:TendEvery", "01:00:00")]
        );
        var (key, _) = await site.MakeSharedAsync("helped");
        await site.Enclave("1/4").KillAsync();
        _ = await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));

        byte[]? missed = null;
        lost.LosesOpening = (node, opening) =>
            node.Index == 1 || (node.Index == 3 && PublicBytes.Equal(missed ??= opening.Plan.ToArray(), opening.Plan.Span));
        await site.Enclave("1/4").StartAsync();
        await VaultSite.UntilAsync("it is repaired", async () =>
            (await site.Grid.SharedKeys.RepairAsync(key, LeavingTests.Node(4), Cancellation)).Is(out var repair, out _)
            && repair.State == "done"
        );
        Assert.True(await site.CanSignAsync(await site.VersionAsync(key), LeavingTests.Node(1), LeavingTests.Node(4)));
    }

    [Fact]
    public async Task A_fresh_device_takes_its_place_in_several_keys_at_once()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 4, null, ("VaultGrid:Grains:SharedKeys:TendEvery", "00:00:00.100"));
        var keys = new List<Hash256>();
        for (var i = 0; i < 4; i++)
            keys.Add((await site.MakeSharedAsync($"key-{i}")).Key);
        var devices = await site.ReplaceDeviceAsync(LeavingTests.Node(2));
        var replaced = await Task.WhenAll(keys.Select(key => site.ExecuteAsync(site.ReplaceShared(key, LeavingTests.Node(2), devices))));
        Assert.All(replaced, outcome => outcome.EnsureDone());
        foreach (var key in keys)
            Assert.True(await site.CanSignAsync(await site.VersionAsync(key), LeavingTests.Node(2), LeavingTests.Node(3)));
    }

    [Fact]
    public async Task A_fresh_device_is_helped_by_one_that_came_just_before_it()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 4, null, ("VaultGrid:Grains:SharedKeys:TendEvery", "01:00:00"));
        var (key, _) = await site.MakeSharedAsync("pair");
        var (second, third) = (LeavingTests.Node(2), LeavingTests.Node(3));
        var devices = (Second: await site.ReplaceDeviceAsync(second), Third: await site.ReplaceDeviceAsync(third));
        _ = await site.DoAsync(site.ReplaceShared(key, second, devices.Second));

        // Only nodes 1 and 2 can help now, and node 3 has not heard of the new device of node 2.
        await site.Enclave("1/4").KillAsync();
        _ = await site.DoAsync(site.ReplaceShared(key, third, devices.Third));

        Assert.True(await site.CanSignAsync(await site.VersionAsync(key), second, third));
    }

    // A ceremony that was stuck beyond its deadline is settled without a version, and that may happen to both.
    private static async Task AssertKeyGoesOnAsync(VaultSite site, Hash256 key, IReadOnlyList<Request> rivals)
    {
        await VaultSite.UntilAsync("both have ended", async () =>
            (await Task.WhenAll(rivals.Select(request => site.ExecuteAsync(request)))).All(outcome =>
                outcome.Refusal?.Code.IsRetriable() is not true
            )
        );
        var now = await site.VersionAsync(key);
        Assert.InRange(now.Number, 1u, 2u);
        _ = await site.DoAsync(site.RefreshShared(now));
    }
}

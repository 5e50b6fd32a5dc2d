namespace VaultGrid.Enclave.Tests;

/// <summary>A shared key comes back from its backup, for approved holders, and round no policy that an enclave knows.</summary>
public sealed class SharedRestoreTests(ResharingSite site) : IClassFixture<ResharingSite>
{
    private const KeyKind Kind = KeyKind.Ed25519;

    private static readonly string[] Old = ["1/1", "1/2", "1/3"],
        Strangers = ["1/4", "1/5", "1/6"],
        Mixed = ["1/1", "1/4", "1/5"];

    private SharedGrid Shared => site.Shared;

    [Theory]
    [InlineData(KeyKind.Ed25519, 3, 1), InlineData(KeyKind.Taproot, 2, 3), InlineData(KeyKind.FrostSecp256k1, 1, 2)]
    public async Task Any_two_shares_bring_the_key_to_nodes_that_never_knew_it(KeyKind kind, int one, int other)
    {
        var key = await BackedUpKey.MakeAsync(Shared, kind, site.NextName(), Old);

        var restored = await key.RestoreAsync(key.Request(Strangers, ["1/6", "1/4"]), one, other);

        Assert.Equal(Strangers, restored.Done);
        Assert.Equal((key.Key, 100u), (restored.Key, restored.Certified.Version.Number));
        Assert.Equal(key.Certified.Version.PublicKey.ToArray(), restored.Certified.Version.PublicKey.ToArray());
        Assert.True(await Shared.SignsAsync(kind, restored.Certified, "1/5", "1/6"));
    }

    [Fact]
    public async Task Backup_outlasts_a_refresh_and_survivors_give_their_shares_up()
    {
        var key = await NewKeyAsync();
        await Shared.Refresh(key.Certified, Shared.RefreshRequest(key.Certified)).RunAsync();
        var approved = await key.ApprovedAsync(key.Request(Mixed, ["1/1", "1/4"]), [1, 2]);

        var restored = (await key.Restore(approved).RunAsync()).Certified;

        Assert.True(await Shared.SignsAsync(Kind, restored, "1/1", "1/5"));
        await Shared["1/3"].RefusesAsync(RefusalCode.StateStale, new LearnVersionCall(restored, null, default, []));
        await Shared["1/3"]
            .RefusesAsync(RefusalCode.StateStale, new LearnVersionCall(restored, null, approved.Request, [approved.Approvals[0]]));
        await Shared["1/3"].AskAsync(new LearnVersionCall(restored, null, approved.Request, approved.Approvals));
        Assert.Equal(ShareState.Released, (await Shared.ShareAsync("1/3", key.Key)).State);
    }

    [Fact]
    public async Task Grid_under_other_CAs_takes_the_key_and_repairs_a_holder_that_was_away()
    {
        await using var lost = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 3);
        var key = await BackedUpKey.MakeAsync(lost, Kind, site.NextName(), Old) with { Shared = Shared };
        var approved = await key.ApprovedAsync(key.Request(["1/1", .. Strangers], ["1/1", "1/4"]), [1, 2]);
        var restore = key.Restore(approved);
        restore.Silent.Add("1/6");

        var restored = (await restore.RunAsync()).Certified;

        Assert.NotNull((await Shared["1/6"].TryAsync(new LearnVersionCall(restored, key.Evidence, default, []))).Refusal);
        await Shared["1/6"].AskAsync(new LearnVersionCall(restored, key.Evidence, approved.Request, approved.Approvals));
        await Shared.Repair(restored, "1/6", "1/4", "1/5").RunAsync();
        Assert.True(await Shared.SignsAsync(Kind, restored, "1/1", "1/6"));
    }

    [Fact]
    public async Task Restore_that_was_left_at_any_step_gives_way_to_the_next()
    {
        for (var rounds = 0; rounds < 4; rounds++)
        {
            var key = await NewKeyAsync();
            var left = await key.Restore(await key.ApprovedAsync(key.Request(Mixed, ["1/1", "1/4"]), [1, 2])).OpenAsync();
            for (var round = 0; round < rounds; round++)
                await left.RoundAsync(propose: false);

            var next = await key.RestoreAsync(key.Request(Mixed, ["1/1", "1/4"]) with { ShareVersion = 101 }, 1, 2);

            await left.CarryAsync();
            Assert.True(await Shared.SignsAsync(Kind, next.Certified, "1/1", "1/5"));
        }
    }

    [Fact]
    public async Task Dealer_that_restarts_goes_on_without_its_pieces()
    {
        await using var shared = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 3);
        var key = await BackedUpKey.MakeAsync(shared, Kind, "vault", Old);
        var restore = await key.Restore(await key.ApprovedAsync(key.Request(Old, ["1/1", "1/2"]), [1, 2])).OpenAsync();

        shared.Enclaves.Restart("1/2");
        await restore.RecoverAsync();
        await restore.CarryAsync();

        Assert.True(await shared.SignsAsync(Kind, restore.Certified, "1/2", "1/3"));
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public async Task Pieces_serve_only_the_request_that_they_were_opened_for(bool isForTest)
    {
        var key = await NewKeyAsync();
        var approved = await key.ApprovedAsync(key.Request(Mixed, ["1/1", "1/4"]), [1, 2], _ => isForTest ? null : key.Key);

        AssertStopped(await key.Restore(approved).RunAsync(), "1/4", RefusalCode.InputMalformed);
    }

    [Fact]
    public async Task Coordinator_chooses_nothing()
    {
        var key = await NewKeyAsync();
        var approved = await key.ApprovedAsync(key.Request(Mixed, ["1/1", "1/4"]), [1, 2]);
        var plan = key.Restore(approved).Plan;
        var otherHolder = plan with { Members = [plan.Members[0], plan.Members[1], Shared.Holder("1/6")] };

        AssertStopped(await new TestCeremony(Shared, otherHolder, approved).RunAsync(), "1/4", RefusalCode.SessionMismatch);
        AssertStopped(
            await key.Restore(approved with { Approvals = [approved.Approvals[0]] }).RunAsync(),
            "1/4",
            RefusalCode.ApprovalQuorum
        );
        AssertStopped(await key.Restore(approved with { Document = default }).RunAsync(), "1/4", RefusalCode.RequestMalformed);
        AssertStopped(
            await new TestCeremony(Shared, plan, Shared.RefreshRequest(key.Certified)).RunAsync(),
            "1/4",
            RefusalCode.RequestAction
        );
    }

    [Fact]
    public async Task Document_has_to_fit_the_request()
    {
        var (key, other) = (await NewKeyAsync(), await NewKeyAsync());
        var request = key.Request(Strangers, ["1/4", "1/5"]);

        AssertStopped(await key.RestoreAsync(request, 2, 2), "1/6", RefusalCode.RequestMalformed);
        AssertStopped(await (key with { Shares = other.Shares }).RestoreAsync(request, 1, 2), "1/6", RefusalCode.RequestMalformed);
        AssertStopped(await (key with { Evidence = other.Evidence }).RestoreAsync(request, 1, 2), "1/6", RefusalCode.RequestMalformed);
        AssertStopped(await key.RestoreAsync(request with { KeyId = other.Policy.KeyId }, 1, 2), "1/6", RefusalCode.RequestMalformed);
    }

    [Fact]
    public async Task Holder_opens_no_second_share_of_a_version_that_it_held()
    {
        var key = await NewKeyAsync();
        await Shared.Refresh(key.Certified, Shared.RefreshRequest(key.Certified)).RunAsync();

        AssertStopped(await key.RestoreAsync(key.Request(Mixed, ["1/1", "1/4"]), 2, 3), "1/1", RefusalCode.RequestMalformed);
    }

    [Fact]
    public async Task Nothing_is_changed_behind_an_approved_request()
    {
        var key = await NewKeyAsync();
        var approved = await key.ApprovedAsync(key.Request(Strangers, ["1/4", "1/5"]), [1, 2]);
        var document = SharedRestoreDocument.Parse(approved.Document.Span).Value;
        var stripped = key.Evidence with { Birth = key.Evidence.Birth with { Approvals = [] } };

        foreach (var changed in new[] { document with { Shares = [.. document.Shares.Reverse()] }, document with { Evidence = stripped } })
            AssertStopped(
                await key.Restore(approved with { Document = changed.ToBytes() }).RunAsync(),
                "1/6",
                RefusalCode.RequestMalformed
            );
    }

    [Fact]
    public async Task Who_has_voted_keeps_its_share_for_the_certificate_and_votes_for_no_rival()
    {
        var key = await NewKeyAsync();
        var approved = await key.ApprovedAsync(key.Request(Old, ["1/1", "1/2"]), [1, 2]);
        var restore = key.Restore(approved);
        restore.Tamper = (message, to) => TestCeremony.IsVote(message) && to != Shared.Holder("1/1") ? [] : [message];
        await restore.RunAsync();

        Assert.Equal(["1/1"], restore.Done);
        AssertStopped(await key.RestoreAsync(key.Request(Old, ["1/2", "1/3"]), 2, 3), "1/2", RefusalCode.StateConflict);
        foreach (var node in Old[1..])
        {
            await Shared[node].RefusesAsync(RefusalCode.StateConflict, new CloseCeremonyCall(restore.Plan.Id));
            await Shared[node].AskAsync(new LearnVersionCall(restore.Certified, null, approved.Request, approved.Approvals));
        }

        Assert.True(await Shared.SignsAsync(Kind, restore.Certified, "1/2", "1/3"));
    }

    [Fact]
    public async Task Holder_with_a_later_policy_keeps_its_share_when_others_went_back()
    {
        var key = await NewKeyAsync();
        await HandOverAsync(key, "1/1");
        var approved = await key.ApprovedAsync(key.Request(Strangers, ["1/4", "1/5"]), [1, 2]);
        var restored = (await key.Restore(approved).RunAsync()).Certified;

        await Shared["1/1"]
            .RefusesAsync(RefusalCode.PolicySuperseded, new LearnVersionCall(restored, null, approved.Request, approved.Approvals));

        Assert.Equal(ShareState.Held, (await Shared.ShareAsync("1/1", key.Key)).State);
    }

    [Fact]
    public async Task Restore_replaces_no_version_that_is_as_new()
    {
        var key = await NewKeyAsync();
        await key.RestoreAsync(key.Request(Strangers, ["1/4", "1/5"]), 1, 2);

        AssertStopped(await key.RestoreAsync(key.Request(Strangers, ["1/4", "1/5"]), 1, 2), "1/4", RefusalCode.StateConflict);
    }

    [Fact]
    public async Task Deleted_key_stays_deleted()
    {
        var key = await NewKeyAsync();
        await Shared["1/1"].AskAsync(Shared.DeleteRequest(key.Key, key.Policy));

        AssertStopped(await key.RestoreAsync(key.Request(Mixed, ["1/4", "1/5"]), 2, 3), "1/1", RefusalCode.KeyUnknown);
    }

    [Fact]
    public async Task Holder_with_a_later_policy_stops_a_restore_that_does_not_carry_it()
    {
        var key = await NewKeyAsync();
        var later = await HandOverAsync(key, "1/1");

        AssertStopped(await key.RestoreAsync(key.Request(Mixed, ["1/4", "1/5"]), 2, 3), "1/1", RefusalCode.PolicySuperseded);

        Assert.Equal(Mixed, (await later.RestoreAsync(later.Request(Mixed, ["1/4", "1/5"]), 2, 3)).Done);
        Assert.Equal(later.Evidence.PolicyHash, (await Shared["1/5"].AskAsync(new DescribeKeyCall(key.Key))).PolicyHash);
    }

    [Fact]
    public async Task Policy_that_changes_during_the_restore_is_not_undone()
    {
        var key = await NewKeyAsync();
        var restore = await key.Restore(await key.ApprovedAsync(key.Request(Mixed, ["1/4", "1/5"]), [2, 3])).OpenAsync();
        var later = await HandOverAsync(key, "1/1");

        await restore.CarryAsync();

        Assert.Equal(RefusalCode.PolicySuperseded, restore.Refusals["1/1"].Code);
        Assert.Equal(later.Evidence.PolicyHash, (await Shared["1/1"].AskAsync(new DescribeKeyCall(key.Key))).PolicyHash);
    }

    [Fact]
    public async Task Policy_that_the_quorum_did_not_approve_is_not_carried()
    {
        var later = await HandOverAsync(await NewKeyAsync(), "1/1");
        var change = later.Evidence.Changes[0];
        var forged = later with
        {
            Evidence = later.Evidence with { Changes = [change with { Approvals = [change.Approvals[0], change.Approvals[0]] }] },
        };

        AssertStopped(await forged.RestoreAsync(forged.Request(Strangers, ["1/4", "1/5"]), 2, 3), "1/6", RefusalCode.RequestMalformed);
    }

    [Fact]
    public async Task Backup_does_not_come_back_under_a_policy_before_its_own()
    {
        var key = await NewKeyAsync();
        var next = key.Policy.Next() with { Refresh = TimeSpan.FromDays(30) };
        var change = Shared.Grid.Approved(Shared.Grid.ChangePolicy(key.Key, key.Policy, next), next.ToUtf8());
        foreach (var holder in Old)
            await Shared[holder].AskAsync(change);
        var cut = await BackedUpKey.OfAsync(Shared, key.Certified) with { Evidence = key.Evidence };

        AssertStopped(await cut.RestoreAsync(cut.Request(Strangers, ["1/4", "1/5"]), 2, 3), "1/6", RefusalCode.RequestMalformed);
    }

    [Fact]
    public async Task Pinned_cluster_restores_for_no_device_that_its_record_lacks()
    {
        await using var shared = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 3);
        var key = await BackedUpKey.MakeAsync(shared, Kind, "vault", Old);
        await Pinning.PinAsync([.. Old.Select(node => shared[node])]);
        var devices = NamedDevices.Of(shared.Holder("1/1").Device, shared.Holder("1/2").Device, key.Key);

        var restore = await key.RestoreAsync(key.Request(Old, ["1/1", "1/2"]) with { Devices = devices }, 1, 2);

        AssertStopped(restore, "1/1", RefusalCode.NodeNotMember);
    }

    [Fact]
    public async Task Request_and_version_have_to_be_readable()
    {
        var key = await NewKeyAsync();
        var forged = key.Certified with { Version = key.Certified.Version with { PublicKey = new byte[32] } };
        var shares = key
            .Shares.Take(2)
            .Select(share =>
                share with
                {
                    Statement = (ShareBackup.Parse(share.Statement.Span).Value with { Certified = forged }).ToBytes(),
                }
            );
        var document = new SharedRestoreDocument(key.Evidence, [.. shares.Select(share => new DealtBackup(share, share, []))]);
        var request = key.Request(Strangers, ["1/4", "1/5"]) with { Backup = forged.Version.Hash(), Content = document.Content() };
        var approved = Shared.Grid.Approved(request, document.ToBytes());
        var restore = key.Restore(approved);

        AssertStopped(await restore.RunAsync(), "1/6", RefusalCode.SessionMismatch);
        var unreadable = new TestCeremony(Shared, restore.Plan, approved with { Request = "{"u8.ToArray() });
        AssertStopped(await unreadable.RunAsync(), "1/6", RefusalCode.RequestMalformed);
    }

    [Fact]
    public async Task Policies_before_the_backup_have_to_follow_each_other()
    {
        var key = await NewKeyAsync();
        var policy = key.Policy;
        foreach (var days in new[] { 30, 60 })
        {
            var next = policy.Next() with { Refresh = TimeSpan.FromDays(days) };
            var change = Shared.Grid.Approved(Shared.Grid.ChangePolicy(key.Key, policy, next), next.ToUtf8());
            foreach (var holder in Old)
                await Shared[holder].AskAsync(change);
            policy = next;
        }

        var later = await BackedUpKey.OfAsync(Shared, key.Certified);
        var twice = later with { Evidence = later.Evidence with { Changes = [later.Evidence.Changes[0], .. later.Evidence.Changes] } };

        AssertStopped(await twice.RestoreAsync(twice.Request(Strangers, ["1/4", "1/5"]), 1, 2), "1/6", RefusalCode.StateConflict);
    }

    private static void AssertStopped(TestCeremony restore, string by, RefusalCode code)
    {
        Assert.Null(restore.Coordinator.Certified);
        Assert.Equal(code, restore.FirstRefusals[by].Code);
    }

    private Task<BackedUpKey> NewKeyAsync() => BackedUpKey.MakeAsync(Shared, Kind, site.NextName(), Old);

    // The old backup, with the evidence of a holder at which two administrators were removed since.
    private async Task<BackedUpKey> HandOverAsync(BackedUpKey key, string at)
    {
        var next = key.Policy.Next() with { Admins = [key.Policy.Admins[2]], Quorum = 1 };
        await Shared[at].AskAsync(Shared.Grid.Approved(Shared.Grid.ChangePolicy(key.Key, key.Policy, next), next.ToUtf8()));
        return key with { Evidence = await Shared[at].AskAsync(new DescribeKeyCall(key.Key)) };
    }
}

namespace VaultGrid.Grains.Tests;

/// <summary>Rejections through the silo, with real enclaves: two clusters of three nodes, and two of three administrators.</summary>
[OnLoop]
public sealed class RejectionTests(RejectionTests.Clusters clusters) : IClassFixture<RejectionTests.Clusters>
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private VaultSite Site => clusters.Site;

    [Fact]
    public async Task Rejection_closes_a_request_with_its_quorum_in_a_state_that_released_clients_know()
    {
        const string Reason = "<b>who</b> is *this*?";
        var start = (await Site.Grid.Events.ListAsync(new EventQuery { After = EventQuery.Now }, Cancellation)).Value.Next;
        var request = await FileAsync(Site.SignRequest(), null, 0, 1);
        var id = request.Request.Id;
        Assert.Equal((false, true), (await WaitsAsync(id, 1), await WaitsAsync(id, 3)));
        foreach (var hidden in (string[])["a\u202eb", "a\u001b[2Jb", "a\nb"])
            Assert.Equal(RefusalCode.ApprovalMalformed, (await Site.RejectAsync(id, 2, hidden)).Code());

        var status = (await Site.RejectAsync(id, 2, Reason)).Value;
        var again = (await Site.RejectAsync(id, 2, "something else")).Value;

        Assert.Equal(
            ("refused", "request.rejected", $"rejected by admin/3: {Reason}"),
            (status.State, status.Refusal!.Code, status.Refusal.Detail)
        );
        Assert.Null(status.Behind);
        Assert.Equal(status.Rejections, again.Rejections);
        Assert.Equal(RefusalCode.RequestRejected, (await Site.Grid.ExecuteAsync(id, Cancellation)).Code());
        Assert.False(await WaitsAsync(id, 3));
        await AssertRefusedAsync(request, "1/1", "1/2");
        var events = (await Site.Grid.Events.ListAsync(new EventQuery { After = start }, Cancellation)).Value.Items;
        Assert.Equal(
            ["request.filed", "request.approved", "request.approved", "request.complete", "request.rejected"],
            events.Select(one => one.Type)
        );
        Assert.Equal(Reason, events[^1].Data.Request!.Rejections![0].Reason);
    }

    [Fact]
    public async Task Node_that_was_down_is_named_and_gets_the_rejection_from_a_restarted_silo()
    {
        var request = await FileAsync(Site.SignRequest());
        var away = Site.Enclave("1/2");
        await away.KillAsync();

        var rejected = await Site.RejectAsync(request.Request.Id, 0);
        await away.StartAsync();
        await Site.RestartSiloAsync();
        await Site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);

        Assert.Equal([away.Node], rejected.Value.Behind!);
        await AssertRefusedAsync(request, "1/1", "1/2");
    }

    [Fact]
    public async Task Change_stays_open_until_no_quorum_remains_and_a_rejecter_approves_no_more()
    {
        var next = Site.Admins.KeyPolicy(after: Site.Policy);
        var request = await FileAsync(Site.Admins.ChangePolicy(Site.Key, Site.Policy, next), next.ToUtf8(), 0);
        var id = request.Request.Id;

        var first = (await Site.RejectAsync(id, 0)).Value;
        Assert.Equal(("open", 0, 1), (first.State, first.Approvals, first.Rejections!.Count));
        Assert.Equal((false, true), (await WaitsAsync(id, 1), await WaitsAsync(id, 2)));
        Assert.Equal(
            "nobody has approved; 2 more needed, from admin/2, admin/3",
            RequestBrief.ProgressOf(request.Request, next.ToUtf8(), Site.Policy, first).Text
        );
        Assert.Equal(RefusalCode.ApprovalDuplicate, (await Site.Grid.ApproveAsync(id, Site.Approve(request, 0), Cancellation)).Code());
        Assert.Equal("open", (await Site.RejectAsync(id, 0)).Value.State);

        Assert.Equal("refused", (await Site.RejectAsync(id, 2)).Value.State);
        await AssertRefusedAsync(request, "1/1", "1/2");
    }

    [Fact]
    public async Task What_was_carried_out_is_not_rejected_even_if_the_silo_missed_it()
    {
        var signed = (await Site.ExecuteAsync(Site.SignRequest())).EnsureDone();
        Assert.Equal(RefusalCode.StateConflict, (await Site.RejectAsync(signed.RequestId, 2)).Code());

        var policy = Site.Admins.KeyPolicy("unheard");
        var request = await FileAsync(Site.Admins.CreateKey(policy), policy.ToUtf8());
        Assert.Null((await Site.AskAsync(NodeId.Parse("1/1"), Site.Admins.Approved(request.Request, policy.ToUtf8()))).Refusal);
        await Site.RejectAsync(request.Request.Id, 1);

        Assert.Equal(RefusalCode.StateConflict, (await Site.RejectAsync(request.Request.Id, 2)).Code());
    }

    [Fact]
    public async Task Change_whose_answer_was_lost_is_not_rejected()
    {
        var policy = Site.Admins.KeyPolicy("uncertain");
        var request = await FileAsync(Site.Admins.CreateKey(policy, node: 2), policy.ToUtf8(), 0, 1);
        await Site.Enclave("1/2").KillAsync();
        await Site.Grid.ExecuteAsync(request.Request.Id, Cancellation);

        var rejected = await Site.RejectAsync(request.Request.Id, 2);
        await Site.Enclave("1/2").StartAsync();
        await Site.RestartSiloAsync();
        await Site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);

        Assert.Equal(RefusalCode.StateConflict, rejected.Code());
    }

    [Fact]
    public async Task Request_that_nobody_filed_is_rejected_only_where_an_enclave_knows_its_policy()
    {
        var admin = Site.As("admin/3");
        Task<Outcome<RequestStatus>> RejectAsync(RequestDocument request)
        {
            var signed = Site.Admins.Admins[2].Reject(request.Hash);
            return admin.RejectAsync(
                request.Request.Id,
                new(signed.Certificate, signed.Signature, signed.Reason, request.Utf8),
                Cancellation
            );
        }

        var own = RequestDocument.Of(Site.SignRequest());
        var foreign = RequestDocument.Of(Site.SignRequest() with { Cluster = new ClusterId(2) });

        Assert.Equal("refused", (await RejectAsync(own)).Value.State);
        Assert.Equal(RefusalCode.RequestRejected, (await Site.ExecuteAsync(own.Request)).Code());
        Assert.Equal(RefusalCode.KeyUnknown, (await RejectAsync(foreign)).Code());
        Assert.Equal(RefusalCode.RequestUnknown, (await Site.Grid.GetRequestAsync(foreign.Request.Id, Cancellation)).Code());
    }

    [Fact]
    public async Task Rejection_reaches_every_holder_of_a_shared_key()
    {
        var holders = Site.Enclaves.Take(3).Select(enclave => enclave.Node).ToArray();
        var (key, policy) = await Site.MakeSharedAsync("shared", holders);
        var request = await FileAsync(Site.SignShared(key, policy), null, 0, 1);

        Assert.Null((await Site.RejectAsync(request.Request.Id, 2)).Value.Behind);

        foreach (var holder in holders)
            Assert.Contains(request.Hash, (await Site.AskAsync(holder, new RejectedCall())).Value);
    }

    [Fact]
    public async Task Inbox_leaves_out_what_no_approval_can_revive()
    {
        var first = Site.Admins.KeyPolicy() with { KeyId = KeyId.Parse("changing") };
        var next = first with { Number = 2, Predecessor = first.Hash() };
        var key = (await Site.DoAsync(Site.Admins.CreateKey(first), first.ToUtf8())).Key!.Value;
        var ended = await FileAsync(Site.Admins.Sign(key, first));
        var beaten = await FileAsync(Site.Admins.ChangePolicy(key, first, next), next.ToUtf8());
        await Site.DoAsync(Site.Admins.ChangePolicy(key, first, next), next.ToUtf8());
        var waiting = await FileAsync(Site.Admins.Sign(key, next), null, 0);
        var routine = next.Following(next, keepsRequests: true).Value;
        await Site.DoAsync(Site.Admins.ChangePolicy(key, next, routine), routine.ToUtf8());
        RequestId[] all = [ended.Request.Id, beaten.Request.Id, waiting.Request.Id];

        foreach (var who in (string[])[RequestQuery.Anybody, "vaultgrid://admin/2"])
        {
            var inbox = await Site.Grid.ListRequestsAsync(new() { Awaits = who }, Cancellation);
            Assert.Equal([waiting.Request.Id], inbox.Value.Items.Select(one => one.RequestId).Intersect(all));
        }

        var status = (await Site.Grid.GetRequestAsync(waiting.Request.Id, Cancellation)).Value;
        Assert.Equal([Site.Admins.Admins[0].Parsed.Key.Hash], status.ApproverKeys!);
    }

    [Fact]
    public async Task Kept_requests_keep_their_rejections_and_lose_the_approvals_of_those_who_left()
    {
        var (key, policy) = await Site.MakeSharedAsync("kept", [.. Site.Enclaves.Take(3).Select(enclave => enclave.Node)]);
        var rejected = await FileAsync(Site.SignShared(key, policy));
        var approved = await FileAsync(Site.SignShared(key, policy), null, 0, 2);
        var next = (policy with { Admins = policy.Admins[..2] }).Following(policy, keepsRequests: true).Value;
        await Site.DoAsync(Site.Admins.ChangePolicy(((SignRequest)approved.Request).Key, policy, next), next.ToUtf8());

        Assert.Equal(2, (await Site.Grid.ApproveAsync(approved.Request.Id, Site.Approve(approved, 1), Cancellation)).Value.Approvals);
        Assert.Equal("done", (await Site.Grid.ExecuteAsync(approved.Request.Id, Cancellation)).Value.State);

        var away = Site.Enclave("1/2");
        await away.KillAsync();
        await Site.RejectAsync(rejected.Request.Id, 0);
        await away.StartAsync();
        await Site.RestartSiloAsync();
        await Site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);
        Assert.Contains(rejected.Hash, (await Site.AskAsync(away.Node, new RejectedCall())).Value);
    }

    private async Task<RequestDocument> FileAsync(Request request, byte[]? document = null, params int[] approvers)
    {
        var written = RequestDocument.Of(request);
        Assert.Null((await Site.Grid.SubmitAsync(new RequestSubmission(written.Utf8, document), Cancellation)).Refusal);
        foreach (var admin in approvers)
            Assert.Null((await Site.Grid.ApproveAsync(request.Id, Site.Approve(written, admin), Cancellation)).Refusal);
        return written;
    }

    private async Task<bool> WaitsAsync(RequestId request, int admin)
    {
        var inbox = await Site.As($"admin/{admin}").ListRequestsAsync(new() { Awaits = $"vaultgrid://admin/{admin}" }, Cancellation);
        return inbox.Value.Items.Any(one => one.RequestId == request);
    }

    // As a silo would that ignores the request's state.
    private async Task AssertRefusedAsync(RequestDocument request, params string[] nodes)
    {
        foreach (var node in nodes)
            Assert.Equal(
                RefusalCode.RequestRejected,
                (await Site.AskAsync(NodeId.Parse(node), Site.Admins.Approved(request.Request))).Code()
            );
    }

    public sealed class Clusters : IAsyncLifetime
    {
        internal VaultSite Site { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Site = await VaultSite.StartClustersAsync(2, 3);
            await Site.MakeKeyAsync();
        }

        public ValueTask DisposeAsync() => Site.DisposeAsync();
    }
}

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>Requests at any site, under each site's own administrators.</summary>
[Collection(nameof(TestSites))]
[OnLoop]
public sealed class SiteRequestTests(TestSites sites) : IAsyncDisposable
{
    /// <summary>Where late approvals are brought, and whether the request has expired by then, which takes time.</summary>
    public static TheoryData<int, bool> LateApprovals =>
        Environment.GetEnvironmentVariable("SOAK") == "1" ? [(2, false), (4, false), (2, true), (4, true)] : [(2, false), (4, false)];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync() => await sites.CleanUpAsync();

    [Fact]
    public async Task Creation_gathers_the_quorum_of_every_site_at_any_site()
    {
        var (request, policy) = await sites.GenerateAsync("gathered", KeyKind.Ed25519);
        var grid = sites[3].Grid;

        var refusal = (await sites.ExecuteAsync(at: 3, request, policy.ToUtf8(), 1, 2, 3)).Refusal;
        const string Words = "too few sites have approved (it takes the sites of all 4 holders): cluster 4: 0 of 2 approvals";
        Assert.Equal(new Refusal(RefusalCode.ApprovalQuorum, Words), refusal);

        var stranger = Approval(request, sites.Admins.Admins[0]);
        Assert.Equal(RefusalCode.ApprovalStranger, (await grid.ApproveAsync(request.Id, stranger, Cancellation)).Code());
        var open = (await grid.ApproveAsync(request.Id, Approval(request, sites.Offices.PeopleOf(4)[0]), Cancellation)).Value;
        Assert.Equal((sites.Nodes[3].Cluster, "1 of 2 approvals"), (Assert.Single(open.Parts!).Cluster, open.Parts![0].Refusal!.Detail));

        Assert.Null((await grid.ApproveAsync(request.Id, Approval(request, sites.Offices.PeopleOf(4)[2]), Cancellation)).Refusal);
        await VaultSite.UntilAsync("the key is made", async () => (await grid.ExecuteAsync(request.Id, Cancellation)).Refusal is null);
    }

    [Fact]
    public async Task Refresh_goes_on_without_a_site_that_rejects_it_and_that_site_is_repaired()
    {
        var (key, _) = await sites.MakeHeldAsync("three-suffice");
        var request = await sites.RefreshAsync(4, key);
        var refusal = (await sites.ExecuteAsync(at: 4, request, null, 1, 2)).Refusal!;
        Assert.Equal(RefusalCode.ApprovalQuorum, refusal.Code);
        Assert.Contains("it takes the sites of 3 of the 4 holders", refusal.Detail, StringComparison.Ordinal);

        Assert.Equal("open", (await RejectAsync(at: 4, request, by: 4)).State);
        await DoAsync(at: 4, request, 3);

        await sites.HoldsAsync(4, key, version: 2);
    }

    [Fact]
    public async Task Rejections_of_two_sites_end_a_request()
    {
        var (key, _) = await sites.MakeHeldAsync("two-reject");
        var request = await sites.RefreshAsync(2, key);
        Assert.Equal(RefusalCode.ApprovalQuorum, (await sites.ExecuteAsync(at: 2, request, null, 1)).Code());

        Assert.Equal("open", (await RejectAsync(at: 2, request, by: 3)).State);
        Assert.Equal("refused", (await RejectAsync(at: 2, request, by: 4)).State);
    }

    [Theory]
    [MemberData(nameof(LateApprovals))]
    public async Task Site_keeps_its_share_of_a_deleted_key_until_it_approves(int at, bool isExpired)
    {
        var (key, policy) = await sites.MakeHeldAsync($"deleted-{at}{(isExpired ? "-late" : "")}");
        _ = await sites.StatusAsync(4, key);
        var request = sites.Across(sites[1].DeleteShared(key, policy, isExpired ? TimeSpan.FromSeconds(15) : null));

        await DoAsync(at: 2, request, 1, 2, 3);

        await sites.TendUntilAsync(4, key, "site 4 knows", async () => (await sites.StatusAsync(4, key)).State == "deleted");
        Assert.Equal(ShareState.Held, (await sites.ShareAsync(4, key)).State);
        await sites[4].Grains.GetGrain<ISharedKeyGrain>(key.ToString()).TendAsync(Cancellation);
        Assert.Equal("held", (await sites.StatusAsync(4, key)).Holders[3].State);

        await VaultSite.UntilAsync("the request expires", () =>
            Task.FromResult(!isExpired || TestClock.Now > request.Expires.AddSeconds(2))
        );
        await DoAsync(at, request, 4);
        Assert.Equal(ShareState.Deleted, (await sites.ShareAsync(4, key)).State);
        Assert.Equal("destroyed", (await sites.StatusAsync(4, key)).Holders[3].State);
    }

    [Fact]
    public async Task Site_that_is_left_out_without_its_approval_destroys_its_share_and_lists_the_key_no_more()
    {
        var (key, policy) = await sites.MakeHeldAsync("left-out");
        Assert.Single(await ListAsync(4));

        await DoAsync(at: 1, await sites.ReshareAsync(1, key, sites.Nodes[..3]), 1, 2, 3);

        await sites.TendUntilAsync(4, key, "site 4 has no share and lists no key", async () =>
            (await sites.ShareAsync(4, key)).State == ShareState.Released && (await ListAsync(4)).Count == 0
        );
        Assert.Single(await ListAsync(1));

        async Task<IReadOnlyList<SharedKeyStatus>> ListAsync(int at) =>
            (await sites[at].Grid.SharedKeys.ListAsync(new SharedKeyQuery { Name = policy.KeyId }, Cancellation)).Value.Items;
    }

    [Fact]
    public async Task Key_lives_on_where_only_two_sites_have_destroyed_their_shares()
    {
        var (key, policy) = await sites.MakeHeldAsync("half-deleted");
        var deletion = sites.Offices.Approved(sites.Across(sites[1].DeleteShared(key, policy)), null, 3, 4);
        foreach (var site in (int[])[3, 4])
            Assert.Null((await sites[site].AskAsync(sites.Nodes[site - 1], deletion)).Refusal);

        Assert.Equal("in-use", (await sites.StatusAsync(1, key)).State);
        await sites[1].DoAsync(sites.SignRequest(key, policy));
    }

    private RequestApproval Approval(Request request, ForgedCertificate admin)
    {
        var approval = sites.Admins.Approve(RequestDocument.Of(request), admin);
        return new RequestApproval(approval.Certificate, approval.Signature);
    }

    private async Task DoAsync(int at, Request request, params int[] approving)
    {
        Outcome<RequestStatus> done = default;
        await VaultSite.UntilAsync(request.Purpose, async () =>
            (done = await sites.ExecuteAsync(at, request, null, approving)).Refusal?.Code.IsRetriable() != true
        );
        done.EnsureDone();
    }

    // Two of three leave no quorum.
    private async Task<RequestStatus> RejectAsync(int at, Request request, int by)
    {
        Outcome<RequestStatus> status = default;
        foreach (var admin in sites.Offices.PeopleOf(by).Take(2))
        {
            var rejection = admin.Reject(RequestDocument.Of(request).Hash, Rejections.Reason);
            var signed = new RequestRejection(rejection.Certificate, rejection.Signature, Rejections.Reason);
            status = await sites[at].Grid.RejectAsync(request.Id, signed, Cancellation);
        }

        return status.Value;
    }
}

using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>What a site knows of keys that other sites coordinated.</summary>
[Collection(nameof(TestSites))]
[OnLoop]
public sealed class SiteCatalogueTests(TestSites sites) : IAsyncDisposable
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync() => await sites.CleanUpAsync();

    [Fact]
    public async Task Any_site_signs_with_a_key_that_another_created()
    {
        var (key, policy) = await sites.MakeHeldAsync("known-everywhere");

        await sites[2].DoAsync(sites.SignRequest(key, policy));

        var listed = await sites[3].Grid.SharedKeys.ListAsync(new SharedKeyQuery { Name = policy.KeyId }, Cancellation);
        Assert.Equal(key, Assert.Single(listed.Value.Items).Key);
        Assert.Equal("generate", Assert.Single(listed.Value.Items[0].History).Made);
    }

    [Fact]
    public async Task Site_serves_the_statements_and_records_of_another_and_keeps_the_records_while_that_is_down()
    {
        var (key, _) = await sites.MakeHeldAsync("verified-elsewhere");
        var other = sites.Nodes[2];

        var said = await sites[2].Grid.GetNodeStateAsync(other, new StateQuery(new byte[32]) { Key = key }, Cancellation);
        Assert.Equal(other, StateStatement.Parse(said.Value.Statement.Span).Value.Node);
        Assert.Null((await sites[2].Grid.GetClusterRecordsAsync(other.Cluster, Cancellation)).Refusal);

        sites.TakeDown(3);
        Assert.Null((await sites[2].Grid.GetClusterRecordsAsync(other.Cluster, Cancellation)).Refusal);
    }

    [Fact]
    public async Task Site_whose_database_is_lost_gets_its_keys_back()
    {
        var (key, policy) = await sites.MakeHeldAsync("forgotten", at: 4);
        var (change, next) = sites.ChangePolicy(key, policy);
        await sites[4].DoAsync(change, next.ToUtf8());
        await sites[4].DoAsync(await sites.RefreshAsync(4, key));
        await sites.AllHoldAsync(4, key);

        await sites.WipeAsync(4);

        await sites[4].DoAsync(sites.SignRequest(key, next));
        var status = await sites.StatusAsync(4, key);
        Assert.Equal((2, next.Hash()), (status.Version, status.Policy));
    }

    [Fact]
    public async Task Site_whose_enclave_is_down_learns_a_key_from_two_other_sites_but_not_from_one()
    {
        var (key, policy) = await sites.MakeHeldAsync("told-by-others");
        await sites[4].Enclaves[0].KillAsync();
        try
        {
            sites.TakeDown(1);
            sites.TakeDown(2);
            await VaultSite.UntilAsync("only site 3 lists the key", async () =>
                (await sites[4].Service<SiteDirectory>().KeysAsync(Cancellation)).Count(held => held.Key.Key == key) == 1
            );
            Assert.Equal(RefusalCode.KeyUnknown, (await sites[4].Grid.SharedKeys.GetAsync(key, Cancellation)).Code());

            sites.Incoming(2).Answer = null;
            await VaultSite.UntilAsync("site 4 knows the key", async () =>
                (await sites[4].Grid.SharedKeys.GetAsync(key, Cancellation)).Refusal is null
            );
            await sites[4].DoAsync(sites.SignRequest(key, policy));
        }
        finally
        {
            await sites.StartEnclaveAsync(4);
            _ = await sites[4].Grid.SynchroniseAsync(sites.Nodes[3].Cluster, Cancellation);
        }
    }

    [Fact]
    public async Task Statements_that_no_holder_signed_are_not_believed()
    {
        var (key, policy) = await sites.MakeHeldAsync("lied-of");
        var deletion = sites.Offices.Approved(sites.Across(sites[1].DeleteShared(key, policy)));
        var record = new ApprovedRecord(deletion.Request, deletion.Approvals, default, DateTimeOffset.UnixEpoch, new byte[1], new byte[1]);
        foreach (var liar in (int[])[2, 3, 4])
            sites.Incoming(liar).Answer = async (call, honest) =>
                call.Kind switch
                {
                    EnclaveCallKind.DescribeHolding => SiteKeys.Altered(await honest(), said =>
                        (HoldingStatement.Parse(said.Span).Value with { Records = [record] }).ToBytes()
                    ),
                    EnclaveCallKind.DescribeShare => SiteKeys.Altered(await honest(), said =>
                        (ShareStatement.Parse(said.Span).Value with { IsRefreshDue = true }).ToBytes()
                    ),
                    _ => await honest(),
                };

        var status = await sites.StatusAsync(1, key);

        Assert.Equal(("in-use", false), (status.State, status.IsRefreshDue));
        Assert.Equal(["held", "silent", "silent", "silent"], status.Holders.Select(holder => holder.State));
    }

    [Fact]
    public async Task Policy_that_one_holder_took_is_not_believed_until_the_others_have_verified_it()
    {
        var (key, policy) = await sites.MakeHeldAsync("half-changed");
        var (change, next) = sites.ChangePolicy(key, policy);
        foreach (var site in (int[])[1, 2, 3, 4])
            sites.Incoming(site).Answer = (call, honest) =>
                call.Kind == EnclaveCallKind.LearnVersion ? SiteKeys.Refusing(RefusalCode.EnclaveDetached) : honest();
        var offered = sites.Incoming(3).Answer;
        sites.Incoming(3).Answer = (call, honest) =>
            call.Kind == EnclaveCallKind.DescribeKey ? SiteKeys.Refusing(RefusalCode.EnclaveDetached) : offered!(call, honest);
        Assert.Null((await sites[3].AskAsync(sites.Nodes[2], sites.Admins.Approved(change, next.ToUtf8()))).Refusal);

        Assert.Equal(policy.Hash(), (await sites.StatusAsync(1, key)).Policy);

        await sites.HealAsync();
        await sites.TendUntilAsync(1, key, "the next policy", async () => (await sites.StatusAsync(2, key)).Policy == next.Hash());
        await sites[2].DoAsync(sites.SignRequest(key, next));
    }

    [Fact]
    public async Task Site_that_refuses_everything_ends_no_change()
    {
        var (key, policy) = await sites.MakeHeldAsync("obstructed", at: 2);
        var (change, next) = sites.ChangePolicy(key, policy);
        var refresh = await sites.RefreshAsync(2, key);
        sites.Incoming(1).Answer = (_, _) => SiteKeys.Refusing(RefusalCode.RequestMalformed);
        sites.TakeDown(3);

        Assert.Equal(RefusalCode.GridUnavailable, (await sites[2].ExecuteAsync(change, next.ToUtf8())).Code());

        sites.Incoming(3).Answer = null;
        await sites[2].DoAsync(change, next.ToUtf8());
        await sites[2].DoAsync(refresh);
        await sites[3].DoAsync(sites.SignRequest(key, next));
    }
}

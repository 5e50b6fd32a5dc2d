namespace VaultGrid.Grains.Tests.Keys;

/// <summary>A deleted key is destroyed on every node that holds it, whoever was away, and comes back from none.</summary>
[OnLoop]
public sealed class KeyDeletionTests
{
    private static readonly (string, string) Often = ("VaultGrid:Grains:CheckEvery", "00:00:00.100");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_cluster_s_key_is_destroyed_on_all_nodes_and_on_one_that_was_away_once_it_is_back()
    {
        await using var site = await VaultSite.StartWithKeyAsync(3, Often);
        (await site.ExecuteAsync(site.SignRequest())).EnsureDone();
        await site.Enclaves[2].KillAsync();
        var delete = site.DeleteShared(site.Key, site.Policy, TimeSpan.FromSeconds(10));
        var done = await site.DoAsync(delete);
        Assert.Equal(site.Key, done.Key);
        Assert.Empty((await site.Grid.GetNodeAsync(site.Enclaves[0].Node, Cancellation)).Value.Keys);
        Assert.Empty((await site.Grid.GetNodeAsync(site.Enclaves[1].Node, Cancellation)).Value.Keys);
        Assert.Equal(RefusalCode.KeyUnknown, (await site.ExecuteAsync(site.SignRequest(1))).Code());

        // Its approvals run out before the third is there again, with its copy.
        await VaultSite.UntilAsync("it runs out", () => Task.FromResult(TestClock.Now > delete.Expires));
        await site.Enclaves[2].StartAsync();
        await VaultSite.UntilAsync("the third destroys its copy", async () =>
            (await site.Grid.GetNodeAsync(site.Enclaves[2].Node, Cancellation)).Value is { Phase: "member", Keys.Count: 0 }
        );
        await VaultSite.UntilAsync("the key is none of the cluster's", async () =>
            (await site.Grid.GetClusterAsync(VaultSite.Cluster, Cancellation)).Value.Keys == 0
        );
        Assert.Equal(RefusalCode.KeyUnknown, (await site.Grid.GetKeyAsync(VaultSite.Cluster, VaultSite.Treasury, Cancellation)).Code());
        Assert.Equal(RefusalCode.KeyExists, (await site.ExecuteAsync(site.Admins.CreateKey(site.Policy), site.Policy.ToUtf8())).Code());

        // A fresh device hears of it, too: the name stays taken there.
        _ = await site.ReplaceDeviceAsync(site.Enclaves[0].Node);
        Assert.Equal(
            RefusalCode.KeyExists,
            (await site.Grid.GetWrapKeyAsync(site.Enclaves[0].Node, VaultSite.Treasury, Cancellation)).Code()
        );
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_dealt_key_is_destroyed_in_a_cluster_that_was_away_without_anybody_asking_again(bool isExpired)
    {
        await using var site = await VaultSite.StartWithDealtKeyAsync(2, null, Often);
        var key = site.Dealt;
        await site.Enclave("2/1").KillAsync();
        var delete = site.DeleteShared(
            key.Key,
            KeyPolicy.Parse(key.PolicyDocument.Span).Value,
            TimeSpan.FromSeconds(isExpired ? 10 : 3600)
        ) with
        {
            Clusters = ClusterSet.Of([1u, 2u]),
        };
        Assert.Equal(RefusalCode.EnclaveDetached, (await site.ExecuteAsync(delete)).Code());
        Assert.Empty((await site.Grid.GetNodeAsync(NodeId.Parse("1/1"), Cancellation)).Value.Keys);

        // A silo that starts anew goes on with it, also after the approvals have run out.
        if (isExpired)
            await VaultSite.UntilAsync("it runs out", () => Task.FromResult(TestClock.Now > delete.Expires));
        await site.StopSiloAsync();
        await site.Enclave("2/1").StartAsync();
        await site.StartSiloAsync();
        await VaultSite.UntilAsync("the other cluster destroys its part", async () =>
            (await site.Grid.GetNodeAsync(NodeId.Parse("2/1"), Cancellation)).Value is { Phase: "member", Keys.Count: 0 }
        );
        await VaultSite.UntilAsync("the request is done", async () =>
            (await site.Grid.GetRequestAsync(delete.Id, Cancellation)).Value.State == "done"
        );
    }
}

namespace VaultGrid.Enclave.Tests;

/// <summary>Long histories of keys that several nodes hold in parts: no single holder's word counts.</summary>
public sealed class JointPolicyTests(HolderSite site) : IClassFixture<HolderSite>
{
    private const SigningAlgorithm Bitcoin = SigningAlgorithm.BitcoinTransaction;

    private TestNode Second => site.Shared["1/2"];

    [Fact]
    public async Task Away_and_new_holders_verify_a_shared_key_across_gaps()
    {
        var key = await site.Generate(KeyKind.Taproot).RunAsync();
        var policy = HolderSite.PolicyOf(key);
        for (var i = 0; i < 9; i++)
            policy = await ChangeAsync(key, policy, policy.NextWithBook(Bitcoin) with { Quorum = i < 4 ? 2 : 1 });
        var evidence = await site.Holder.AskAsync(new DescribeKeyCall(key.Key));
        Assert.Equal(4, evidence.Changes.Count);
        var vouch = new VouchCall(key.Key, key.Certified.Version.Hash(), policy.Hash());
        var voucher = new PolicyVoucher(
            key.Certified.Version,
            vouch.Policy,
            [await site.Holder.AskAsync(vouch), await Second.AskAsync(vouch)]
        );

        foreach (var node in (TestNode[])[site.Away, site.Outsider])
        {
            // One holder can show as much for policies that were never in force.
            var told = new LearnVersionCall(key.Certified, evidence, default, []);
            await node.RefusesAsync(RefusalCode.StateStale, told, "only a voucher");

            await node.AskAsync(told with { Voucher = voucher });
            site.Shared.Enclaves.Restart(node.Id.ToString());
            Assert.Equal(policy.Hash(), site.Shared[node.Id].Inside.Key(key.Key).Policies.CurrentHash);
        }
    }

    [Fact]
    public async Task Policy_of_a_dealt_key_is_learned_from_another_cluster_that_was_asked()
    {
        await using var grid = new ThresholdGrid(clusters: 3);
        await grid.StartAsync();
        var deal = await grid.PlantAsync(threshold: 2);
        var next = deal.Policy.Next();
        var request = grid.Grid.ChangePolicy(deal.Key, deal.Policy, next) with { Clusters = ClusterSet.Of([1u, 2u, 3u]) };
        var record = Assert.IsType<Performed.Recorded>(await grid["3/1"].AskAsync(grid.Grid.Approved(request, next.ToUtf8()))).Record;

        var forTwo = grid.Grid.Approved(request with { Clusters = ClusterSet.Of([1u, 2u]) }, next.ToUtf8());
        var unasked = grid["3/1"].Inside.Services.Maker.Make(forTwo, forTwo.Document, grid["3/1"].Inside.State);
        await grid["1/1"].RefusesAsync(RefusalCode.NodeForeign, new LearnCall([unasked]), "was not asked");

        await grid["1/1"].AskAsync(new LearnCall([record]));
        Assert.Equal(next.Hash(), grid["1/1"].Inside.Key(deal.Key).Policies.CurrentHash);
    }

    private PerformCall Change(TestCeremony key, KeyPolicy from, KeyPolicy to) =>
        site.Grid.Approved(site.Grid.ChangePolicy(key.Key, from, to), to.ToUtf8());

    private async Task<KeyPolicy> ChangeAsync(TestCeremony key, KeyPolicy from, KeyPolicy to)
    {
        var change = Change(key, from, to);
        await site.Holder.AskAsync(change);
        await Second.AskAsync(change);
        return to;
    }
}

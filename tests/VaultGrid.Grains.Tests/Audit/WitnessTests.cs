using VaultGrid.Grains.Tests.Clusters;

namespace VaultGrid.Grains.Tests.Audit;

/// <summary>
/// The witness rule with a silo as courier: ceremonies and restarts go as without it, and a disk that was put back is held.
/// </summary>
[OnLoop]
public sealed class WitnessTests
{
    [Fact]
    public async Task A_cluster_whose_nodes_witness_each_other_is_formed_restarted_and_signs()
    {
        await using var site = await VaultSite.StartWithKeyAsync(3);
        (await site.ExecuteAsync(site.SignRequest())).EnsureDone();
        var disk = site.Enclaves[0].Copy();
        var next = site.Admins.KeyPolicy(after: site.Policy);
        (await site.ExecuteAsync(site.Admins.ChangePolicy(site.Key, site.Policy, next), next.ToUtf8())).EnsureDone();

        // All at once: each answers the others before its own start is complete.
        await Task.WhenAll(site.Enclaves.Select(enclave => enclave.KillAsync()));
        await Task.WhenAll(site.Enclaves.Select(enclave => enclave.LaunchAsync()));
        var cluster = (await site.Grid.GetClusterAsync(VaultSite.Cluster, VaultSite.Cancellation)).Value;
        Assert.All(cluster.Nodes, node => Assert.Equal("member", node.Phase));

        await site.Enclaves[0].KillAsync();
        site.Enclaves[0].PutBack(disk);
        await site.Enclaves[0].LaunchAsync();
        Assert.Equal("held", (await site.Grid.GetNodeAsync(site.Enclaves[0].Node, VaultSite.Cancellation)).Value.Phase);
    }

    [Fact]
    public async Task Steps_that_reach_a_node_together_are_all_taken()
    {
        await using var site = await VaultSite.StartWithKeyAsync(2);
        var asked = new HsmKeyRequest(site.Enclaves[0].Node, "p256");
        var chains = Enumerable.Range(0, 12).Select(number => TrustId.FromRandom([(byte)number, .. new byte[15]]));

        var made = await Task.WhenAll(chains.Select(chain => site.Grid.Trusts.NewHsmKeyAsync(chain, asked, VaultSite.Cancellation)));

        Assert.All(made, key => Assert.Null(key.Refusal));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Step_that_was_left_waiting_takes_effect_without_another_change(bool siloDies)
    {
        var calls = new WatchedCalls();
        await using var site = await VaultSite.StartClustersAsync(1, 2, calls.Attach);
        await site.MakeKeyAsync();
        var next = site.Admins.KeyPolicy(after: site.Policy);
        var node = site.Enclaves[0].Node;
        calls.Refuses = (_, kind) => kind == EnclaveCallKind.Witness ? RefusalCode.EnclaveDetached : null;
        var left = await site.AskAsync(node, site.Admins.Approved(site.Admins.ChangePolicy(site.Key, site.Policy, next), next.ToUtf8()));
        Assert.Equal(RefusalCode.WitnessPending, left.Code());

        if (siloDies)
            await site.RestartSiloAsync();
        calls.Refuses = null;

        await VaultSite.UntilAsync("the node has the new policy", async () =>
            (await site.Grid.GetNodeAsync(node, VaultSite.Cancellation)).Value.Keys.Single().Policy == next.Hash()
        );
    }

    [Fact]
    public async Task Hung_member_holds_up_no_step_for_which_the_others_suffice()
    {
        await using var site = await VaultSite.StartWithKeyAsync(3);
        var next = site.Admins.KeyPolicy(after: site.Policy);
        var change = site.Admins.Approved(site.Admins.ChangePolicy(site.Key, site.Policy, next), next.ToUtf8());
        site.Enclaves[2].Pause();

        // The hung member's call ends after ten seconds.
        var changing = site.AskAsync(site.Enclaves[0].Node, change);
        var changed = await changing.WaitAsync(TimeSpan.FromSeconds(8), TestClock.Current, VaultSite.Cancellation);

        Assert.Null(changed.Refusal);
    }

    [Fact]
    public async Task A_hung_node_holds_up_no_status_call_while_a_restarted_node_waits_for_it()
    {
        await using var site = await VaultSite.StartWithKeyAsync(3);
        site.Enclaves[0].Pause();
        await site.Enclaves[1].KillAsync();
        await site.Enclaves[1].LaunchAsync();

        // One after the other at the status timeout, they would take 24 s.
        var asking = Enumerable.Range(0, 12).Select(_ => site.Grid.GetClusterAsync(VaultSite.Cluster, VaultSite.Cancellation));
        var answers = await Task.WhenAll(asking).WaitAsync(TimeSpan.FromSeconds(18), TestClock.Current, VaultSite.Cancellation);

        Assert.All(answers, answer => Assert.Equal(["detached", "held", "member"], answer.Value.Nodes.Select(node => node.Phase)));
    }

    [Fact]
    public async Task Who_publishes_lists_hears_which_node_hangs_and_which_waits_for_it()
    {
        await using var site = await VaultSite.StartWithKeyAsync(2);
        site.Enclaves[0].Pause();
        var newer = site.Admins.Bundle(site.Admins.Clusters[0].List(2, TestClock.Now.AddMinutes(-5)));
        var published = await site.Grid.PublishAuthoritiesAsync(VaultSite.Pem(newer), VaultSite.Cancellation);
        await site.Enclaves[0].KillAsync();
        Assert.Equal(["enclave.detached", "witness.pending"], published.Value.Nodes.Select(node => node.Refusal?.Code));
    }
}

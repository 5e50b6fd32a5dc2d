namespace VaultGrid.Grains.Tests.Clusters;

/// <summary>In a pinned cluster the chains of administrators and of members depend on each other.</summary>
[OnLoop]
public sealed class PinnedCatchUpTests
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Fact]
    public async Task Node_catches_up_on_administrators_whom_a_new_member_witnessed()
    {
        await using var site = await VaultSite.StartAsync(3, ("VaultGrid:Grains:CheckEvery", "00:30:00"), VaultSite.WithoutWitnesses);
        await site.CertifyAllAsync();
        var (away, joiner, grid) = (NodeId.Parse("1/2"), NodeId.Parse("1/3"), site.Admins);
        var first = await NameAsync(site, null, grid.AdminPolicy, 1, 2);
        await site.Enclave("1/2").KillAsync();

        var second = await NameAsync(site, first, grid.AdminPolicy, 1, 2, 3);
        var admins = TestGrid.Policy(KeyId.Provisioning, 1, grid.Admins, grid.AdminPolicy);
        Assert.Null((await site.AskAsync(joiner, grid.Approved(grid.ChangeAdmins(grid.AdminPolicy, admins), admins.ToUtf8()))).Refusal);
        await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);
        await NameAsync(site, second, admins, 1, 2, 3);
        await site.Enclave("1/2").StartAsync();

        Assert.Null((await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation)).Refusal);
        var status = (await site.AskAsync(away, new StatusCall())).Value;
        Assert.Equal((2UL, 3UL), (status.AdminsNumber, status.MembershipNumber));
    }

    // The first node carries the record out, and those that are up learn it.
    private static async Task<MembershipRecord> NameAsync(VaultSite site, MembershipRecord? after, KeyPolicy admins, params uint[] nodes)
    {
        var keys = new List<Hash256>();
        foreach (var node in nodes.Select(index => new NodeId(VaultSite.Cluster, index)))
            keys.Add(after?.DeviceOf(node) ?? (await site.AskAsync(node, new StatusCall())).Value.DeviceKey);
        var record = TestGrid.Membership(nodes, after) with { Devices = NamedDevices.Of(keys) };
        var request = site.Admins.ChangeMembership(record, after?.Hash()) with { Policy = admins.Hash() };

        Assert.Null((await site.AskAsync(NodeId.Parse("1/1"), site.Admins.Approved(request, record.ToUtf8()))).Refusal);
        await site.Grid.SynchroniseAsync(VaultSite.Cluster, Cancellation);
        return record;
    }
}

using VaultGrid.Grains.Tests.Clusters;

namespace VaultGrid.Grains.Tests.SharedKeys;

/// <summary>A grid that is alone, and has lost its database.</summary>
[OnLoop]
public sealed class LostCatalogueTests
{
    [Fact]
    public async Task Shared_keys_come_back_from_the_enclaves_with_their_version_and_policy()
    {
        var cancellation = VaultSite.Cancellation;
        await using var site = await VaultSite.StartWithKeyAsync(3);
        var (key, first) = await site.MakeSharedAsync("vault");
        var policy = first with { Number = 2, Predecessor = first.Hash() };
        await site.DoAsync(site.Admins.ChangePolicy(key, first, policy), policy.ToUtf8());
        await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));

        await site.RestartSiloAsync(isLost: true);
        Assert.Null((await site.Grid.PublishAuthoritiesAsync(VaultSite.Pem(site.Authorities), cancellation)).Refusal);
        await VaultSite.UntilAsync("the key is known", async () =>
        {
            _ = await site.Grid.SynchroniseAsync(VaultSite.Cluster, cancellation);
            return (await site.Grid.SharedKeys.GetAsync(key, cancellation)).Refusal is null;
        });

        var status = (await site.Grid.SharedKeys.GetAsync(key, cancellation)).Value;
        Assert.Equal((2, policy.Hash()), (status.Version, status.Policy));
        await site.DoAsync(site.SignShared(key, policy));
        await site.DoAsync(site.RefreshShared(await site.VersionAsync(key)));
    }

    [Fact]
    public async Task One_node_that_calls_a_copied_key_shared_stops_no_change()
    {
        var calls = new WatchedCalls();
        await using var site = await VaultSite.StartClustersAsync(1, 3, calls.Attach);
        await site.MakeKeyAsync();
        _ = await site.Grid.SynchroniseAsync(VaultSite.Cluster, VaultSite.Cancellation);

        calls.Misreports = (node, status) =>
            node.Index == 3 ? status with { Keys = [.. Enumerable.Repeat(status.Keys[0] with { Kind = KeyKind.Ecdsa }, 3)] } : status;
        _ = await site.Grid.GetClusterAsync(VaultSite.Cluster, VaultSite.Cancellation);

        await site.DoAsync(site.Admins.ChangePolicy(site.Key, site.Policy, site.Policy.Next()), site.Policy.Next().ToUtf8());
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Change_of_a_key_that_the_catalogue_lacks_is_not_done_by_one_holder(bool deletes)
    {
        var calls = new WatchedCalls();
        await using var site = await VaultSite.StartClustersAsync(1, 3, calls.Attach);
        var (key, first) = await site.MakeSharedAsync("vault");
        Request change = deletes ? site.DeleteShared(key, first) : site.Admins.ChangePolicy(key, first, first.Next());
        var document = deletes ? null : first.Next().ToUtf8();

        // The others still witness the first holder's steps.
        calls.Refuses = (node, kind) => node.Index > 1 && kind != EnclaveCallKind.Witness ? RefusalCode.EnclaveDetached : null;
        await site.RestartSiloAsync(isLost: true);
        _ = await site.Grid.PublishAuthoritiesAsync(VaultSite.Pem(site.Authorities), VaultSite.Cancellation);
        Assert.Equal(RefusalCode.GridUnavailable, (await site.ExecuteAsync(change, document)).Code());

        calls.Refuses = null;
        await site.DoAsync(change, document);
    }
}

namespace VaultGrid.Grains.Tests.SharedKeys;

[OnLoop]
public sealed class NewKeyTests
{
    [Fact]
    public async Task Cluster_tells_of_a_shared_key_as_soon_as_it_is_made()
    {
        await using var site = await VaultSite.StartClustersAsync(1, 3);
        var (key, policy) = await site.MakeSharedAsync("vault");

        var found = await site.Grid.GetKeyAsync(VaultSite.Cluster, policy.KeyId, VaultSite.Cancellation);

        Assert.Null(found.Refusal);
        Assert.Equal(key, found.Value.Key);
    }
}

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
}

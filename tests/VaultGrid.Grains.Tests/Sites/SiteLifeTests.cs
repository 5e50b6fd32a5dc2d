namespace VaultGrid.Grains.Tests.Sites;

/// <summary>
/// A key goes through every operation, each at another site than the one before. With <c>SOAK=1</c>, one of every scheme.
/// </summary>
[Collection(nameof(TestSites))]
public sealed class SiteLifeTests(TestSites sites) : IAsyncDisposable
{
    public static TheoryData<KeyKind> Kinds =>
        Environment.GetEnvironmentVariable("SOAK") == "1"
            ? [.. Enum.GetValues<KeyKind>().Where(kind => kind.IsShared())]
            : [KeyKind.Ed25519];

    public async ValueTask DisposeAsync() => await sites.CleanUpAsync();

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task Key_is_used_after_every_change_at_a_site_that_did_not_coordinate_it(KeyKind kind)
    {
        var (key, policy) = await sites.MakeKeyAsync($"life-{kind.Name()}", kind, at: 1, sites.Nodes[..3]);
        await UseAsync(2);

        await sites[2].DoAsync(await sites.ReshareAsync(2, key, sites.Nodes));
        await sites.AllHoldAsync(2, key);
        await UseAsync(4);

        sites.TakeDown(1);
        await sites[3].DoAsync(await sites.RefreshAsync(3, key));
        (var change, policy) = sites.ChangePolicy(key, policy);
        await sites[4].DoAsync(change, policy.ToUtf8());
        await UseAsync(2);
        await sites.HealAsync();
        await sites.HoldsAsync(1, key, version: 3);

        await sites[2].DoAsync(await sites.LoseDeviceAsync(4, key));
        Assert.Equal(ShareState.Held, (await sites.ShareAsync(4, key)).State);
        await sites[3].DoAsync(await sites.RefreshAsync(3, key));
        await sites.AllHoldAsync(3, key);
        await UseAsync(1);

        await sites[1].DoAsync(sites.Across(sites[1].DeleteShared(key, policy)));
        await sites.TendUntilAsync(3, key, "site 3 knows", async () => (await sites.StatusAsync(3, key)).State == "deleted");

        async Task UseAsync(int at) => await (await SiteKey.OpenAsync(sites, key)).UseAsync(at, back: 3);
    }
}

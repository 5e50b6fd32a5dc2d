using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying.Sites;

/// <summary>A site answers a name with a key of its own of that name, whose evidence verifies.</summary>
public sealed class SiteNameTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Name = "namesake";

    [Fact]
    public async Task Name_means_the_key_that_most_sites_give_it()
    {
        await using var sites = await FourSites.StartAsync(Real);
        var meant = await ShowOwnKeyAsync(sites, liar: 0);
        User.Environment["VAULTGRID_GRID"] = sites.Addresses;

        var opened = (await sites.Directory(sites.Connect()).OpenAsync(Name, Cancel)).Value;

        Assert.Equal(meant, opened.Description.Birth);
        Assert.Equal(meant.ToString(), (string?)(await User.JsonAsync($"vaultgrid key show {Name}"))["key"]);
    }

    [Fact]
    public async Task Name_is_not_resolved_by_the_word_of_one_other_site()
    {
        await using var sites = await FourSites.StartAsync(Real);
        await ShowOwnKeyAsync(sites, liar: 1);
        foreach (var site in (int[])[0, 2, 3])
            sites.Stop(site);
        var pins = GridPins.Open(User.PathOf("pins.json")).Value;
        var keys = sites.Directory(sites.Connect(), pins);

        Assert.Equal(RefusalCode.GridUnavailable, (await keys.OpenAsync(Name, Cancel)).Refusal?.Code);
        Assert.Empty((await keys.ListAsync(null, Cancel)).Value);
        Assert.DoesNotContain(pins.Current.Clusters.SelectMany(cluster => cluster.Keys), pin => pin.Name == KeyId.Parse(Name));
    }

    [Fact]
    public async Task Pinned_name_needs_one_site_of_any_kind()
    {
        await using var sites = await FourSites.StartAsync(Real);
        var meant = await ShowOwnKeyAsync(sites, liar: 1);
        var pins = GridPins.Open(User.PathOf("pins.json")).Value;
        Assert.Null((await sites.Directory(sites.Connect(), pins).OpenAsync(new KeyReference.Shared(meant), Cancel)).Refusal);
        foreach (var site in (int[])[0, 2, 3])
            sites.Stop(site);

        Assert.Equal(meant, (await sites.Directory(sites.Connect(), pins).OpenAsync(Name, Cancel)).Value.Description.Birth);
    }

    // The grid has two keys of the name. The liar shows one, and the other sites the other.
    private static async Task<Hash256> ShowOwnKeyAsync(FourSites sites, int liar)
    {
        var (meant, own) = (await sites.KeyAsync(Name, KeyKind.Ed25519), await sites.KeyAsync(Name, KeyKind.Ed25519, firstNode: 3));
        foreach (var site in Enumerable.Range(0, 4))
            sites[site].Change("GET /shared-keys", page => Hide(page, site == liar ? meant.Key : own.Key));
        return meant.Key;

        static void Hide(JsonNode page, Hash256 key) => page["items"]!.AsArray().RemoveAll(item => (string?)item!["key"] == key.ToString());
    }
}

using VaultGrid.Grains.Sites;
using VaultGrid.Model.Certificates;
using VaultGrid.Silo.Gateways;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>A silo that serves no relay, as behind separate relays, and the lists that it fetches.</summary>
[Collection(nameof(TestSites))]
public sealed class SiteHostingTests(TestSites sites) : IAsyncDisposable
{
    private const string FirstCluster = "VaultGrid:Relay:Remotes:0:Clusters:0";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await sites.RenewIfFailedAsync();
        await sites[4]
            .RestartSiloAsync(false, ("VaultGrid:Relay:CallsOnly", "false"), ("VaultGrid:Health:Port", null!), (FirstCluster, "1"));
        await sites.HealAsync();
    }

    [Fact]
    public async Task Site_signs_after_the_first_holders_site_was_removed_from_its_settings()
    {
        var (key, policy) = await sites.MakeHeldAsync("one-removed", at: 4);
        await sites[4].RestartSiloAsync(false, (FirstCluster, "9"));

        Assert.Null((await sites[4].ExecuteAsync(sites.SignRequest(key, policy))).Refusal);
    }

    [Fact]
    public async Task Silo_that_only_calls_takes_no_list_of_a_third_sites_cluster_the_Root_or_the_Device_CA()
    {
        var admins = sites.Admins;
        await sites[4].RestartSiloAsync(false, ("VaultGrid:Relay:CallsOnly", "true"), ("VaultGrid:Health:Port", "0"));
        Assert.Null((await sites.Enclave(4, sites.Nodes[1]).AskAsync(new SessionKeyCall(), Cancellation)).Refusal);
        Assert.Equal(
            RefusalCode.EnclaveDetached,
            (await sites.Enclave(2, sites.Nodes[3]).AskAsync(new SessionKeyCall(), Cancellation)).Code()
        );

        var newer = admins.Bundle([.. new[] { admins.Clusters[1], admins.Clusters[3] }.Select(ca => ca.List(2, admins.Start.AddHours(1)))]);
        Assert.Null((await sites[2].Grid.PublishAuthoritiesAsync(VaultSite.Pem(newer), Cancellation)).Refusal);
        Assert.Null(await sites[4].Service<SiteRevocations>().FetchAsync(sites[4].Service<OtherSites>().All[1], Cancellation));

        var pem = (await sites[4].Grid.GetAuthoritiesAsync(Cancellation)).Value.Pem;
        var known = TrustedAuthorities.Of(AuthorityBundle.ParsePem(pem).Value, DateTimeOffset.UtcNow).Value;
        Assert.Equal([1UL, 2UL, 1UL, 1UL], admins.Clusters.Select(ca => known.ListOf(ca.Parsed)!.Number));
        var status = (await sites[4].AskAsync(sites.Nodes[3], new StatusCall())).Value;
        Assert.Single(status.RevocationLists, list => list.Number == 2);

        AuthorityBundle NewsWith(int revoked, DateTimeOffset now)
        {
            var serials = Enumerable.Range(0, revoked).Select(number => ((byte[])[0x11, .. BitConverter.GetBytes(number)], admins.Start));
            var offered = AuthorityBundle.Parse(admins.Bundle(admins.Clusters[1].List(3, admins.Start.AddHours(2), [.. serials]))).Value;
            return SiteRevocations.NewsIn(offered, sites[4].Service<OtherSites>().All[1], known, now);
        }

        Assert.Single(NewsWith(1000, DateTimeOffset.UtcNow).Lists);
        Assert.Empty(NewsWith(4000, DateTimeOffset.UtcNow).Lists);
        Assert.Empty(NewsWith(1, admins.Start.AddMinutes(90)).Lists);

        ForgedCertificate[] common = [admins.Root, admins.DeviceCa, admins.AdminCa, admins.OperatorCa, admins.RelayCa];
        var weekly = AuthorityBundle.Parse(admins.Bundle([.. common.Select(ca => ca.List(2, admins.Start.AddHours(1)))])).Value;
        var news = SiteRevocations.NewsIn(weekly, sites[4].Service<OtherSites>().All[1], known, DateTimeOffset.UtcNow);
        var next = known.TryAdd(news, DateTimeOffset.UtcNow).Value;
        Assert.Equal([1UL, 1UL, 2UL, 2UL, 2UL], common.Select(ca => next.ListOf(ca.Parsed)!.Number));
    }
}

using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests.Expiries;

/// <summary>What a grid announces, and to whom. Each test has clients of its own.</summary>
[OnLoop]
public sealed class ExpiryTests(ExpiryTests.OneNode fixture) : IClassFixture<ExpiryTests.OneNode>
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private VaultSite Site => fixture.Site;

    private IVaultGrid Ops => Site.As("client/ops");

    [Fact]
    public async Task Stage_is_announced_once_also_after_a_restart()
    {
        await ReportAsync(Ops, Client("once", daysLeft: 20));
        var expiry = Assert.Single(await ListAsync(Ops, "once"));
        Assert.Equal(("certificate", ExpiryStages.Soon), (expiry.Kind, expiry.Stage));

        await Site.RestartSiloAsync();
        Assert.Equal([expiry], await ListAsync(Ops, "once"));
        Assert.Equal([EventTypes.ExpirySoon], await EventsAsync(Ops, "once"));
    }

    [Fact]
    public async Task Renewed_certificate_is_announced_until_its_holder_has_the_new_one()
    {
        var old = Client("renewed", daysLeft: 5);
        var renewed = Client("renewed", daysLeft: 365, keyOf: old);
        Assert.Equal([old.Parsed.Key.Hash], await ReportAsync(Ops, old, renewed));
        Assert.Equal(renewed.Der, (await Ops.GetCertificateAsync(old.Parsed.Key.Hash, Cancellation)).Value.Certificate.ToArray());
        var expiry = Assert.Single(await ListAsync(Ops, "renewed"));
        Assert.Equal(ExpiryStages.Urgent, expiry.Stage);
        Assert.StartsWith("it is renewed", expiry.Remedy, StringComparison.Ordinal);

        var inUse = new CertificateReport([renewed.Der]) { AreInUse = true };
        Assert.Equal(RefusalCode.CallerRefused, (await Site.As("client/desk").ReportCertificatesAsync(inUse, Cancellation)).Code());
        Assert.Equal(RefusalCode.CallerRefused, (await Site.As("admin/1").ReportCertificatesAsync(inUse, Cancellation)).Code());
        Assert.Empty((await Site.As("client/renewed").ReportCertificatesAsync(inUse, Cancellation)).Value.Waiting);
        Assert.Empty(await ReportAsync(Ops, old, renewed));
        Assert.Equal(ExpiryStages.Later, Assert.Single(await ListAsync(Ops, "renewed")).Stage);
        Assert.Equal([EventTypes.ExpiryRenewed, EventTypes.ExpiryUrgent, EventTypes.ExpiryCleared], await EventsAsync(Ops, "renewed"));
    }

    [Fact]
    public async Task Revoked_certificate_is_no_longer_announced_and_cannot_be_brought_back()
    {
        var certificate = Client("revoked", daysLeft: 20);
        await ReportAsync(Ops, certificate);
        Assert.Single(await ListAsync(Ops, "revoked"));

        var list = Site.Admins.RelayCa.List(2, Site.Admins.Start, (certificate.Serial, Site.Admins.Start));
        var bundle = new AuthorityFile(AuthorityBundle.Parse(Site.Admins.Bundle(list)).Value.ToPem());
        Assert.Null((await Ops.PublishAuthoritiesAsync(bundle, Cancellation)).Refusal);
        Assert.Empty(await ListAsync(Ops, "revoked"));
        await ReportAsync(Ops, certificate);
        Assert.Empty(await ListAsync(Ops, "revoked"));
        Assert.Equal([EventTypes.ExpirySoon, EventTypes.ExpiryCleared], await EventsAsync(Ops, "revoked"));
    }

    [Fact]
    public async Task Certificate_that_no_CA_signed_or_that_expired_long_ago_is_not_taken()
    {
        var forged = Client("forged", daysLeft: 20);
        forged.SigningKey = forged.Key;
        await ReportAsync(Site.As("relay/main"), forged, Client("forged", daysLeft: -36));
        Assert.Null((await Ops.ReportCertificatesAsync(new([new byte[] { 1, 2, 3 }]), Cancellation)).Refusal);
        Assert.Empty(await ListAsync(Ops, "forged"));
    }

    [Fact]
    public async Task Report_has_a_limit()
    {
        var report = new CertificateReport([.. Enumerable.Repeat<ReadOnlyMemory<byte>>(new byte[1], CertificateSightings.MostAtOnce + 1)]);
        Assert.Equal(RefusalCode.InputTooLarge, (await Ops.ReportCertificatesAsync(report, Cancellation)).Code());
    }

    [Fact]
    public async Task Caller_who_does_not_see_the_grid_hears_of_its_own_certificates_and_of_nobody_elses()
    {
        var (own, other) = (Client("desk", daysLeft: 20), Client("neighbour", daysLeft: 20));
        await ReportAsync(Ops, own, other);
        var desk = Site.As("client/desk");

        var owners = (await desk.ListExpiriesAsync(new(), Cancellation)).Value.Items.Select(expiry => expiry.Owner);
        Assert.Equal(
            ["vaultgrid://client/desk", "vaultgrid://cluster/1/node/1"],
            owners.Where(owner => !owner.StartsWith("vaultgrid://ca/", StringComparison.Ordinal))
        );
        Assert.Single(await EventsAsync(desk, "desk"));
        Assert.Empty(await EventsAsync(desk, "neighbour"));
        Assert.Equal(own.Der, (await desk.GetCertificateAsync(own.Parsed.Key.Hash, Cancellation)).Value.Certificate.ToArray());
        Assert.Equal(RefusalCode.CallerRefused, (await desk.GetCertificateAsync(other.Parsed.Key.Hash, Cancellation)).Code());
        Assert.Equal(RefusalCode.CallerRefused, (await Site.As("admin/1").GetCertificateAsync(own.Parsed.Key.Hash, Cancellation)).Code());
    }

    [Fact]
    public async Task Pages_follow_each_other_the_soonest_first()
    {
        var whole = (await Ops.ListExpiriesAsync(new(), Cancellation)).Value;
        var first = (await Ops.ListExpiriesAsync(new() { Limit = 3 }, Cancellation)).Value;
        var rest = (await Ops.ListExpiriesAsync(new() { After = first.Next }, Cancellation)).Value;
        Assert.Equal(whole.Items.OrderBy(expiry => expiry.Expires), first.Items.Concat(rest.Items));
        Assert.Null(rest.Next);
        Assert.Equal(RefusalCode.PageInvalid, (await Ops.ListExpiriesAsync(new() { After = "-1" }, Cancellation)).Code());
    }

    private static async Task<IReadOnlyList<Hash256>> ReportAsync(IVaultGrid grid, params ForgedCertificate[] certificates) =>
        (await grid.ReportCertificatesAsync(new([.. certificates.Select(each => each.Parsed.Der)]), Cancellation)).Value.Waiting;

    private static async Task<IEnumerable<ExpiryStatus>> ListAsync(IVaultGrid grid, string client) =>
        (await grid.ListExpiriesAsync(new(), Cancellation)).Value.Items.Where(expiry => expiry.Owner == $"vaultgrid://client/{client}");

    private static async Task<IEnumerable<string>> EventsAsync(IVaultGrid grid, string client) =>
        from news in (await grid.Events.ListAsync(new() { Types = ["expiry"] }, Cancellation)).Value.Items
        where news.Data.Expiry!.Owner == $"vaultgrid://client/{client}"
        select news.Type;

    private ForgedCertificate Client(string name, int daysLeft, ForgedCertificate? keyOf = null)
    {
        var end = Site.Admins.In(TimeSpan.FromDays(daysLeft));
        var certificate = new ForgedCertificate(CertificateIdentity.Client(name).Value, Site.Admins.RelayCa, end.AddDays(-365))
        {
            NotAfter = end,
        };
        certificate.Key = keyOf?.Key ?? certificate.Key;
        return certificate;
    }

    /// <summary>A grid whose CAs are older than a year.</summary>
    public sealed class OneNode : IAsyncLifetime
    {
        internal VaultSite Site { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Site = await VaultSite.StartAsync(1);
            foreach (var authority in Site.Admins.Authorities)
                (authority.NotBefore, authority.NotAfter) = (authority.NotBefore.AddDays(-500), authority.NotAfter.AddDays(-500));
            await Site.CertifyAllAsync();
            await Site.MakeMembersAsync(1);
            await Site.ChangeRightsAsync("grant see to client/desk on cluster 1");
        }

        public ValueTask DisposeAsync() => Site.DisposeAsync();
    }
}

using System.Collections.Concurrent;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>A client keeps its lists and its certificate current by itself, under the Root that it has pinned.</summary>
[Long]
public sealed class ClientUpkeepTests : IDisposable
{
    private readonly TestAuthorities _authorities = new();
    private readonly ConcurrentQueue<ClientNotice> _notices = new();
    private readonly List<IDisposable> _owned = [];

    private ShiftedTime Time => _authorities.Time;

    [Fact]
    public async Task Client_goes_on_long_after_its_first_lists_have_run_out()
    {
        await using var relay = await TestRelay.StartAsync(_authorities);
        var client = Connect(_authorities.Known(), [relay]);

        for (var visit = 0; visit < 3; visit++)
        {
            Time.Shift += TimeSpan.FromDays(30);
            Publish(relay);
            Assert.Null(await client.GetGridAsync(default).Code());
        }
    }

    [Fact]
    public async Task Client_s_refresh_does_not_cross_an_air_gap()
    {
        await using var site = await ChannelSite.StartAsync(_authorities, TimeSpan.FromMilliseconds(50));
        var known = _authorities.Known();
        var (client, before) = (Connect(known, [site.Outer]), known.Current);
        Publish(site.Outer);

        await client.RefreshAsync(default);

        Assert.NotSame(before, known.Current);
        Assert.Empty(site.Channel.Requests);
    }

    [Fact]
    public async Task Relay_takes_the_lists_of_the_grid_that_it_calls()
    {
        await using var remote = await TestRelay.StartAsync(_authorities, name: "remote");
        await using var caller = await TestRelay.StartAsync(_authorities);
        var options = new RelayOptions
        {
            Remotes =
            {
                new RelayRemote { Clusters = { 2 }, Address = remote.Address },
            },
        };
        using var grids = new RemoteGrids(options, caller.Services.GetRequiredService<RelayTls>(), Time);
        Time.Shift += TimeSpan.FromDays(30);
        Publish(remote);

        Assert.Null(await grids.Of(new ClusterId(2))!.GetGridAsync(default).Code());
    }

    [Fact]
    public async Task Relay_that_holds_back_its_own_revocation_is_found_out_at_another_site()
    {
        await using TestRelay stolen = await TestRelay.StartAsync(_authorities, name: "stolen"),
            other = await TestRelay.StartAsync(_authorities);
        var client = Connect(_authorities.Known(), [stolen, other]);
        Assert.Null(await client.GetGridAsync(default).Code());
        _authorities.Revoke(new IssuedFiles(stolen.Services.GetRequiredService<RelayTls>().Identity.Certificate, "", ""));
        Publish(other);

        await client.RefreshAsync(default);

        Assert.Equal(RefusalCode.CertificateRevoked, await client.GetGridAsync(default).Code());
    }

    [Fact]
    public async Task Revoked_relay_cannot_keep_a_short_run_from_hearing_the_other_sites()
    {
        await using TestRelay stolen = await TestRelay.StartAsync(_authorities, name: "stolen"),
            other = await TestRelay.StartAsync(_authorities);
        var (first, second, learned) = (_authorities.Known(), _authorities.Known(), Path.Combine(_authorities.Folder, "learned"));
        Time.Shift += TimeSpan.FromHours(2);
        Publish(stolen);
        _authorities.Revoke(new IssuedFiles(stolen.Services.GetRequiredService<RelayTls>().Identity.Certificate, "", ""));
        Publish(other);
        Assert.Null(await Connect(first, [stolen], learned).GetGridAsync(default).Code());

        Assert.Equal(RefusalCode.CertificateRevoked, await Connect(second, [stolen, other], learned).GetGridAsync(default).Code());
    }

    [Fact]
    public async Task Site_cannot_feed_a_client_older_lists_or_another_Root()
    {
        using var foreign = new TestAuthorities();
        await using var relay = await TestRelay.StartAsync(_authorities);
        _authorities.RefreshLists();
        var known = _authorities.Known();
        var (client, before) = (Connect(known, [relay]), known.Current);

        await client.RefreshAsync(default);
        relay.Grid.Authorities = foreign.BundlePem;
        await client.RefreshAsync(default);

        Assert.Same(before, known.Current);
        Assert.Equal([ClientNoticeKind.ListsNotRefreshed, ClientNoticeKind.ListsNotRefreshed], _notices.Select(notice => notice.Kind));
    }

    [Fact]
    public async Task Client_learns_a_new_Relay_CA_from_a_relay_under_it()
    {
        var known = _authorities.Known();
        _authorities.RotateRelayCa();
        await using var relay = await TestRelay.StartAsync(_authorities);

        Assert.Null(await Connect(known, [relay]).GetGridAsync(default).Code());
    }

    [Fact]
    public async Task Relay_under_another_Root_is_not_asked_even_for_lists()
    {
        using var foreign = new TestAuthorities();
        await using var relay = await TestRelay.StartAsync(foreign);

        Assert.Equal(RefusalCode.CertificateUntrusted, await Connect(_authorities.Known(), [relay]).GetAuthoritiesAsync(default).Code());
    }

    [Fact]
    public async Task Next_run_starts_with_the_lists_that_were_learned()
    {
        await using var relay = await TestRelay.StartAsync(_authorities);
        var (first, second, learned) = (_authorities.Known(), _authorities.Known(), Path.Combine(_authorities.Folder, "learned"));
        Time.Shift += TimeSpan.FromDays(30);
        Publish(relay);
        Assert.Null(await Connect(first, [relay], learned).GetGridAsync(default).Code());
        relay.Grid.Calls.Clear();

        Assert.Null(await Connect(second, [relay], learned).GetGridAsync(default).Code());

        Assert.Single(relay.Grid.Calls);
    }

    [Fact]
    public async Task Client_that_cannot_write_what_it_learns_warns_once_and_goes_on()
    {
        await using var relay = await TestRelay.StartAsync(_authorities);
        var learned = Path.Combine(_authorities.RootFile, "learned");
        var client = Connect(_authorities.Known(), [relay], learned);
        Time.Shift += TimeSpan.FromDays(30);
        Publish(relay);

        Assert.Null(await client.GetGridAsync(default).Code());
        await client.RefreshAsync(default);

        Assert.True(Assert.Single(_notices).IsWarning);
        Assert.Contains(learned, _notices.Single().Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Client_warns_of_its_certificate_s_end_and_takes_the_renewed_one()
    {
        await using var relay = await TestRelay.StartAsync(_authorities);
        var files = _authorities.Client("service");
        var client = Connect(_authorities.Known(), [relay], files: files);
        Time.Shift += TimeSpan.FromDays(334);
        Publish(relay);

        await client.RefreshAsync(default);
        await client.RefreshAsync(default);

        Assert.StartsWith(
            "the certificate of vaultgrid://client/service expires at",
            Assert.Single(_notices).Text,
            StringComparison.Ordinal
        );
        var renewed = _authorities.Client("service");
        File.Copy(renewed.ChainFile, files.ChainFile, overwrite: true);
        File.Copy(renewed.KeyFile, files.KeyFile, overwrite: true);
        Time.Shift += TimeSpan.FromHours(1);
        Assert.Null(await client.GetGridAsync(default).Code());
        Assert.Equal([ClientNoticeKind.CertificateEnds, ClientNoticeKind.FileTaken], _notices.Select(notice => notice.Kind));
    }

    public void Dispose()
    {
        _owned.ForEach(owned => owned.Dispose());
        _authorities.Dispose();
    }

    private void Publish(TestRelay relay)
    {
        _authorities.RefreshLists();
        relay.Grid.Authorities = _authorities.BundlePem;
        Assert.Null(relay.Services.GetRequiredService<AuthorityIntake>().Take(new AuthorityFile(relay.Grid.Authorities)));
    }

    private VaultGridClient Connect(KnownAuthorities known, TestRelay[] sites, string? learned = null, IssuedFiles? files = null)
    {
        files ??= _authorities.Client("service");
        var identity = TlsIdentity.FromFiles(files.ChainFile, files.KeyFile, _authorities.PassphraseFile, Time).Value;
        var options = VaultGridClientOptions.Of(string.Join(',', sites.Select(site => site.Address))).Value with
        {
            LearnedDirectory = learned,
            OnNotice = _notices.Enqueue,
            ConnectTimeout = TimeSpan.FromMinutes(1),
            SiteTimeout = TimeSpan.FromMinutes(2),
        };
        var client = VaultGridClient.Create(options, identity, known, Time).Value;
        _owned.AddRange([client, identity]);
        return client;
    }
}

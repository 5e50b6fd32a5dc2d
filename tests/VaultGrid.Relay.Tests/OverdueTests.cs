using System.Net;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>When revocation lists have run out, newer ones still get in, and nothing else does.</summary>
public sealed class OverdueTests : IDisposable
{
    private static readonly TimeSpan Overdue = TimeSpan.FromDays(8);

    private readonly TestAuthorities _authorities = new();

    [Fact]
    public async Task Newer_lists_are_published_to_a_relay_and_by_a_client_whose_own_have_run_out()
    {
        await using var relay = await TestRelay.StartAsync(_authorities);
        var known = _authorities.Known();
        var client = relay.Connect(_authorities.Client("operator"), known: known, time: _authorities.Time);
        _authorities.Time.Shift = Overdue;
        Assert.Equal(RefusalCode.RevocationsOverdue, await client.GetGridAsync(default).Code());

        // Whose clock is right but whose lists are the relay's hears it from the relay.
        Assert.Equal(RefusalCode.CallerUnauthenticated, await relay.Connect(_authorities.Client("other")).GetGridAsync(default).Code());

        _authorities.RefreshLists();
        Assert.Null(await client.PublishAuthoritiesAsync(new AuthorityFile(_authorities.BundlePem), default).Code());
        Assert.Equal(RefusalCode.RevocationsOverdue, await client.GetGridAsync(default).Code());
        Assert.Null(known.Take(AuthorityBundle.ParsePem(_authorities.BundlePem).Value, _authorities.Time.GetUtcNow()).Refusal);
        Assert.Null(await client.GetGridAsync(default).Code());
    }

    [Fact]
    public async Task So_they_are_through_a_relay_in_front_of_another()
    {
        await using var inner = await TestRelay.StartAsync(_authorities, name: "inner");
        await using var outer = await TestRelay.StartAsync(_authorities, upstream: inner.Address, name: "outer");
        _authorities.Time.Shift = Overdue;
        _authorities.RefreshLists();
        inner.Grid.Calls.Clear();
        var client = outer.Connect(_authorities.Client("operator"));
        Assert.Null(await client.PublishAuthoritiesAsync(new AuthorityFile(_authorities.BundlePem), default).Code());
        Assert.Equal("vaultgrid://client/operator via vaultgrid://relay/outer", Assert.Single(inner.Grid.Calls).Caller.ToString());
        Assert.Null(await client.GetGridAsync(default).Code());
    }

    [Fact]
    public async Task So_they_are_across_an_air_gap()
    {
        await using var site = await ChannelSite.StartAsync(_authorities);
        _authorities.Time.Shift = Overdue;
        _authorities.RefreshLists();
        var client = site.Outer.Connect(_authorities.Client("operator"));
        var published = await site.WhileServingAsync(() =>
            client.PublishAuthoritiesAsync(new AuthorityFile(_authorities.BundlePem), default)
        );
        Assert.Null(published.Refusal);
        Assert.Null((await site.WhileServingAsync(() => client.GetGridAsync(default))).Refusal);
    }

    [Fact]
    public async Task A_revoked_caller_publishes_nothing()
    {
        await using var relay = await TestRelay.StartAsync(_authorities);
        var thief = _authorities.Client("thief");
        _authorities.Revoke(thief);
        relay
            .Services.GetRequiredService<KnownAuthorities>()
            .Take(AuthorityBundle.ParsePem(_authorities.BundlePem).Value, _authorities.Time.GetUtcNow())
            .Value.ToString();
        _authorities.Time.Shift = Overdue;
        Assert.Equal(
            RefusalCode.CallerUnauthenticated,
            await relay.Connect(thief).PublishAuthoritiesAsync(new AuthorityFile(_authorities.BundlePem), default).Code()
        );
    }

    [Fact]
    public async Task A_relay_that_starts_with_overdue_lists_is_unready_until_the_grid_has_newer_ones()
    {
        _authorities.Time.Shift = Overdue;
        await using var relay = await TestRelay.StartAsync(_authorities, options => options.HealthPort = 0);
        using var probe = new HttpClient { BaseAddress = relay.HealthAddress };
        using var limit = new CancellationTokenSource(Wait.UsualPatience);
        await Wait.UntilAsync("the relay is live", async () =>
            (await probe.GetStringAsync(new Uri("/health/live", UriKind.Relative), limit.Token)).Contains("live", StringComparison.Ordinal)
        );
        await Wait.UntilAsync("the relay blames the lists", async () =>
        {
            using var unready = await probe.GetAsync(new Uri("/health/ready", UriKind.Relative), limit.Token);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, unready.StatusCode);
            return (await unready.Content.ReadAsStringAsync(limit.Token)).Contains("revocations.overdue", StringComparison.Ordinal);
        });

        // It doesn't wait for its next refresh, a minute away.
        _authorities.RefreshLists();
        relay.Grid.Authorities = _authorities.BundlePem;
        await Wait.UntilAsync("the relay is ready", async () =>
            (await probe.GetAsync(new Uri("/health/ready", UriKind.Relative))).StatusCode == HttpStatusCode.OK
        );
    }

    public void Dispose() => _authorities.Dispose();
}

using System.Net;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

public sealed class HealthTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    [Fact]
    public async Task Probes_need_no_certificate_on_their_own_port_and_get_nothing_else_there()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options => options.HealthPort = 0);
        using var probe = new HttpClient { BaseAddress = relay.HealthAddress };
        Assert.Equal(HttpStatusCode.OK, (await probe.GetAsync("/health/live")).StatusCode);

        using var response = await probe.GetAsync("/v1/grid");
        await Problems.AssertAsync(response, HttpStatusCode.Unauthorized, RefusalCode.CallerUnauthenticated);
    }

    [Fact]
    public async Task Ready_as_long_as_the_grid_answers()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options =>
            (options.HealthPort, options.AuthorityRefresh) = (0, TimeSpan.FromMilliseconds(100))
        );
        using var probe = new HttpClient { BaseAddress = relay.HealthAddress };
        await UntilAsync(probe, HttpStatusCode.OK);

        relay.Grid.Before = (_, _) => Task.FromResult<Refusal?>(new Refusal(RefusalCode.EnclaveDetached, "gone"));
        await UntilAsync(probe, HttpStatusCode.ServiceUnavailable);
        using var response = await probe.GetAsync("/health/ready");
        await Problems.AssertAsync(response, HttpStatusCode.ServiceUnavailable, RefusalCode.EnclaveDetached);

        relay.Grid.Before = (_, _) => Task.FromResult<Refusal?>(null);
        await UntilAsync(probe, HttpStatusCode.OK);
    }

    [Fact]
    public async Task Not_ready_once_its_own_lists_are_overdue()
    {
        using var authorities = new TestAuthorities();
        await using var relay = await TestRelay.StartAsync(authorities, options =>
            (options.HealthPort, options.AuthorityRefresh) = (0, TimeSpan.FromMilliseconds(100))
        );
        using var probe = new HttpClient { BaseAddress = relay.HealthAddress };
        await UntilAsync(probe, HttpStatusCode.OK);
        authorities.Time.Shift = TimeSpan.FromDays(8);
        await UntilAsync(probe, HttpStatusCode.ServiceUnavailable);
    }

    [Fact]
    public async Task Ready_on_a_grid_that_has_no_authorities_yet()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options =>
            (options.HealthPort, options.AuthorityRefresh) = (0, TimeSpan.FromMilliseconds(100))
        );
        using var probe = new HttpClient { BaseAddress = relay.HealthAddress };
        relay.Grid.Before = (_, _) => Task.FromResult<Refusal?>(new Refusal(RefusalCode.GridUnavailable, "away"));
        await UntilAsync(probe, HttpStatusCode.ServiceUnavailable);

        relay.Grid.Before = (_, _) => Task.FromResult<Refusal?>(new Refusal(RefusalCode.ResourceUnknown, "none have been published"));

        await UntilAsync(probe, HttpStatusCode.OK);
    }

    [Fact]
    public async Task A_relay_that_waits_for_silos_lives_and_tells_callers_why_it_does_not_serve()
    {
        var silos = new RelayMembership { Connection = $"Host={fixture.Authorities.Folder};Username=relay" };
        await using var relay = await TestRelay
            .StartAsync(fixture.Authorities, options => options.HealthPort = 0, silos: silos)
            .WaitAsync(Wait.UsualPatience, TestContext.Current.CancellationToken);
        using var probe = new HttpClient { BaseAddress = relay.HealthAddress };

        Assert.Equal(HttpStatusCode.OK, (await probe.GetAsync("/health/live")).StatusCode);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await probe.GetAsync("/health/ready")).StatusCode);
        var refusal = (await relay.Connect(fixture.Authorities.Client("early")).GetGridAsync(default)).Refusal;
        Assert.Equal((RefusalCode.GridUnavailable, "the relay has not reached a silo yet"), (refusal!.Code, refusal.Detail));
    }

    [Fact]
    public async Task A_draining_relay_is_unready_and_still_serves_new_connections()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options =>
            (options.HealthPort, options.Drain) = (0, TimeSpan.FromSeconds(10))
        );
        using var probe = new HttpClient { BaseAddress = relay.HealthAddress };
        var client = relay.Connect(fixture.Authorities.Client("late"));
        await UntilAsync(probe, HttpStatusCode.OK);

        using var enough = new CancellationTokenSource();
        var stopping = relay.StopAsync(enough.Token);
        await UntilAsync(probe, HttpStatusCode.ServiceUnavailable);
        Assert.Null((await client.GetGridAsync(default)).Refusal);

        await enough.CancelAsync();
        await stopping;
    }

    // A real clock and a real background loop.
    private static Task UntilAsync(HttpClient probe, HttpStatusCode status) =>
        Wait.UntilAsync($"readiness is {status}", async () => (await probe.GetAsync("/health/ready")).StatusCode == status);
}

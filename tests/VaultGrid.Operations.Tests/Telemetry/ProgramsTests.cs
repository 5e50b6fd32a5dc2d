using System.Diagnostics;

namespace VaultGrid.Operations.Tests.Telemetry;

/// <summary>What is told where relay and silo are programs of their own.</summary>
public sealed class ProgramsTests(WatchedPrograms watched) : IClassFixture<WatchedPrograms>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_trace_goes_on_from_the_relay_into_the_silo()
    {
        using var whole = new Activity("a test").Start();
        Assert.Equal("done", (await watched.SignAsync(2)).Value.State);
        var trace = await watched.Collector.TraceAsync(
            whole.TraceId.ToHexString(),
            spans =>
                spans.Any(span => span.Name == "enclave handles Perform")
                && spans.Any(span => span.Name == "POST /v1/requests/execute-approved"),
            Token
        );
        var bridge = trace.Single(span => span.Name == "IClusterBridgeGrain.ExecuteApprovedAsync");
        var relay = trace.Single(span => span.Id == bridge.Parent);
        Assert.Equal(
            ("vaultgrid-relay", "POST /v1/requests/execute-approved", "vaultgrid-silo"),
            (relay.Service, relay.Name, bridge.Service)
        );
    }

    [Fact]
    public async Task The_relay_tells_of_callers_and_the_silo_of_its_database()
    {
        await watched.Collector.MetricsAsync("vaultgrid-relay", ["vaultgrid.relay.refusals", "http.server.request.duration"], Token);
        await watched.Collector.MetricsAsync(
            "vaultgrid-silo",
            ["vaultgrid.signatures", "db.client.operation.duration", "db.client.connection.count"],
            Token
        );
        Assert.All(watched.Collector.Bodies, body => Assert.True(body.AsSpan().IndexOf("Username="u8) < 0, "a connection string is told"));
    }
}

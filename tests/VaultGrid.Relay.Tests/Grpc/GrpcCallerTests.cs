using Grpc.Core;
using VaultGrid.Relay.Tests.Grid;
using Proto = VaultGrid.Rpc.V1;

namespace VaultGrid.Relay.Tests;

/// <summary>Who may call by gRPC, how much, and how refusals arrive.</summary>
public sealed class GrpcCallerTests(RelayFixture fixture) : IClassFixture<RelayFixture>, IDisposable
{
    private static readonly Proto.GetClusterRequest Cluster = new() { Cluster = 1 };
    private static readonly Proto.RequestSubmission Work = new();

    private TestRelay Relay => fixture.Relay;

    [Fact]
    public async Task Every_refusal_arrives_with_its_code_and_its_words()
    {
        using var grpc = new GrpcCaller(Relay, fixture.Authorities.Client("refused"));
        foreach (var code in Enum.GetValues<RefusalCode>())
        {
            Relay.Grid.Before = (_, _) => Task.FromResult<Refusal?>(new Refusal(code, "100% of 1 \u20bf"));
            var refused = await Assert.ThrowsAsync<RpcException>(() => grpc.CallAsync("GetCluster", Cluster));
            Assert.Equal((code.Name(), "100% of 1 \u20bf"), (refused.Trailers.GetValue("vaultgrid-code"), refused.Status.Detail));
            Assert.Equal(code.IsRetriable() ? "1000" : null, refused.Trailers.GetValue("grpc-retry-pushback-ms"));
        }
    }

    [Fact]
    public async Task A_long_refusal_is_cut_to_what_clients_take()
    {
        using var grpc = new GrpcCaller(Relay, fixture.Authorities.Client("refused"));
        Relay.Grid.Before = (_, _) => Task.FromResult<Refusal?>(new Refusal(RefusalCode.KeyUnknown, new string('\u20bf', 20_000)));
        var refused = await GrpcCaller.AssertRefusedAsync(
            grpc.CallAsync("GetCluster", Cluster),
            StatusCode.NotFound,
            RefusalCode.KeyUnknown
        );
        Assert.Matches("^\u20bf{100,800}$", refused.Status.Detail);
    }

    [Theory]
    [InlineData(1, """{"name":"frozen","remedy":"person","payout":"\u20BF"}""")]
    [InlineData(20_000, """{"name":"frozen","remedy":"person"}""")]
    public async Task A_refusal_has_its_reason_in_a_trailer_without_oversized_facts(int length, string expected)
    {
        using var grpc = new GrpcCaller(Relay, fixture.Authorities.Client("refused"));
        var refusal = new Refusal(RefusalCode.GridUnavailable, "no") { Reason = new(ReasonKind.Frozen) { Payout = new('\u20bf', length) } };
        Relay.Grid.Before = (_, _) => Task.FromResult<Refusal?>(refusal);
        var refused = await GrpcCaller.AssertRefusedAsync(grpc.CallAsync("GetCluster", Cluster), StatusCode.Unavailable, refusal.Code);
        Assert.Equal(expected, refused.Trailers.GetValue("vaultgrid-reason"));
    }

    [Theory]
    [InlineData(RefusalCode.RequestMalformed, StatusCode.InvalidArgument)]
    [InlineData(RefusalCode.ApprovalQuorum, StatusCode.PermissionDenied)]
    [InlineData(RefusalCode.KeyUnknown, StatusCode.NotFound)]
    [InlineData(RefusalCode.PolicySuperseded, StatusCode.FailedPrecondition)]
    [InlineData(RefusalCode.RequestExpired, StatusCode.FailedPrecondition)]
    [InlineData(RefusalCode.AuditRate, StatusCode.ResourceExhausted)]
    [InlineData(RefusalCode.EnclaveFault, StatusCode.Internal)]
    [InlineData(RefusalCode.EnclaveBusy, StatusCode.Unavailable)]
    public async Task A_refusal_has_the_status_of_its_class(RefusalCode code, StatusCode status)
    {
        using var grpc = new GrpcCaller(Relay, fixture.Authorities.Client("refused"));
        Relay.Grid.Before = (_, _) => Task.FromResult<Refusal?>(new Refusal(code, "no"));
        await GrpcCaller.AssertRefusedAsync(grpc.CallAsync("GetCluster", Cluster), status, code);
    }

    [Fact]
    public async Task A_fault_of_the_grid_shows_no_exception()
    {
        using var grpc = new GrpcCaller(Relay, fixture.Authorities.Client("unlucky"));
        Relay.Grid.Before = (_, _) => throw new InvalidOperationException("internals");
        var refused = await GrpcCaller.AssertRefusedAsync(
            grpc.CallAsync("GetCluster", Cluster),
            StatusCode.Unavailable,
            RefusalCode.GridUnavailable
        );
        Assert.DoesNotContain("internals", refused.Status.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_revocation_holds_on_an_open_connection()
    {
        var issued = fixture.Authorities.Client("leaver");
        using var grpc = new GrpcCaller(Relay, issued);
        await grpc.CallAsync("GetCluster", Cluster);

        fixture.Authorities.Revoke(issued);
        var publisher = Relay.Connect(fixture.Authorities.Client("publisher"));
        await publisher.PublishAuthoritiesAsync(new AuthorityFile(fixture.Authorities.BundlePem), default).Value();

        await GrpcCaller.AssertRefusedAsync(
            grpc.CallAsync("GetCluster", Cluster),
            StatusCode.Unauthenticated,
            RefusalCode.CallerUnauthenticated
        );
    }

    [Fact]
    public async Task An_administrator_is_no_caller()
    {
        using var grpc = new GrpcCaller(Relay, fixture.Authorities.Admin(7));
        await GrpcCaller.AssertRefusedAsync(grpc.CallAsync("GetCluster", Cluster), StatusCode.PermissionDenied, RefusalCode.CallerRefused);
    }

    [Fact]
    public async Task A_client_may_not_speak_for_another()
    {
        using var grpc = new GrpcCaller(Relay, fixture.Authorities.Client("posing"));
        var forwarded = new Metadata { { GridHeaders.Caller, "vaultgrid://client/alice" }, { GridHeaders.Hops, "1" } };
        var call = grpc.CallAsync("GetCluster", Cluster, new CallOptions(forwarded));
        await GrpcCaller.AssertRefusedAsync(call, StatusCode.PermissionDenied, RefusalCode.CallerRefused);
    }

    [Fact]
    public async Task A_call_is_forwarded_to_an_upstream_relay_under_its_callers_name()
    {
        await using var edge = await TestRelay.StartAsync(fixture.Authorities, upstream: Relay.Address, name: "edge");
        using var grpc = new GrpcCaller(edge, fixture.Authorities.Client("far"));
        await grpc.CallAsync("GetCluster", Cluster);
        Assert.Equal("vaultgrid://client/far via vaultgrid://relay/edge", Relay.Grid.Calls.Last().Caller.ToString());
    }

    [Fact]
    public async Task REST_and_gRPC_share_a_callers_limit_and_reading_passes_work()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options => options.Limits.ConcurrentRequestsPerCaller = 1);
        var (arrived, release) = (new TaskCompletionSource(), new TaskCompletionSource<Refusal?>());
        relay.Grid.Before = (call, _) =>
            call.Method == nameof(IVaultGrid.SubmitAsync) && arrived.TrySetResult() ? release.Task : Task.FromResult<Refusal?>(null);
        var issued = fixture.Authorities.Client("busy");
        using var grpc = new GrpcCaller(relay, issued);
        var held = relay.Connect(issued).SubmitAsync(new RequestSubmission(new byte[1]), default);
        await arrived.Task;

        await GrpcCaller.AssertRefusedAsync(grpc.CallAsync("SubmitRequest", Work), StatusCode.ResourceExhausted, RefusalCode.CallerRate);
        await grpc.CallAsync("GetCluster", Cluster);

        release.SetResult(null);
        await held.Value();
    }

    [Fact]
    public async Task Cancelling_a_call_cancels_it_in_the_grid()
    {
        // Only the caller can end this call: the relay's own limit is longer than the test waits.
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options =>
            options.Limits.RequestTimeout = TimeSpan.FromMinutes(10)
        );
        using var grpc = new GrpcCaller(relay, fixture.Authorities.Client("leaving"));
        using var cancel = new CancellationTokenSource();
        var (arrived, cancelled) = (new TaskCompletionSource(), new TaskCompletionSource<Refusal?>());
        relay.Grid.Before = (call, token) =>
        {
            if (call.Method != nameof(IVaultGrid.SubmitAsync))
                return Task.FromResult<Refusal?>(null);
            token.Register(() => cancelled.SetResult(null));
            arrived.SetResult();
            return cancelled.Task;
        };

        var pending = grpc.CallAsync("SubmitRequest", Work, new CallOptions(cancellationToken: cancel.Token));
        await arrived.Task;
        await cancel.CancelAsync();

        await cancelled.Task.WaitAsync(TimeSpan.FromMinutes(2));
        Assert.Equal(StatusCode.Cancelled, (await Assert.ThrowsAsync<RpcException>(() => pending)).StatusCode);
    }

    public void Dispose() => Relay.Grid.Before = (_, _) => Task.FromResult<Refusal?>(null);
}

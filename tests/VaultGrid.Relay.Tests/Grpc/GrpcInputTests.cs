using System.Net;
using Google.Protobuf;
using Grpc.Core;
using Microsoft.AspNetCore.Http;
using VaultGrid.Relay.Tests.Grid;
using Proto = VaultGrid.Rpc.V1;

namespace VaultGrid.Relay.Tests;

/// <summary>Calls that are malformed, too large or too slow. None reaches the grid.</summary>
[Long]
public sealed class GrpcInputTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    private const string Service = "/vaultgrid.v1.Bridge/";
    private const string EmptyMessage = "0000000000";

    [Theory]
    [InlineData("GetCluster", "", "a cluster is a number")]
    [InlineData("GetCluster", "088180808010", "a cluster is a number")] // 2^32 + 1
    [InlineData("GetCluster", "08011001", "field 2 is unknown")]
    [InlineData("GetCluster", "0a0101", "field 1 is unknown, or of another type")]
    [InlineData("GetCluster", "08010802", "'cluster' stands twice")]
    [InlineData("GetCluster", "0880", "cut off")]
    [InlineData("GetKey", "08011201ff", "'key' is not UTF-8")]
    [InlineData("GetKey", "080112022e2e", "a key id is")]
    [InlineData("GetSharedKey", "0a0101", "a hash is")]
    [InlineData("SubmitRequest", "0affffffff07", "cut off")] // announces 2 GiB
    [InlineData("ExecuteApproved", "12021801", "invalid RequestApproval: field 3 is unknown")]
    public async Task A_malformed_message_is_refused_with_its_fault(string method, string hex, string fault)
    {
        using var grpc = new GrpcCaller(fixture.Relay, fixture.Authorities.Client("careless"));
        fixture.Relay.Grid.Calls.Clear();
        var call = grpc.SendAsync(method, Convert.FromHexString(hex));
        var refused = await GrpcCaller.AssertRefusedAsync(call, StatusCode.InvalidArgument, RefusalCode.InputMalformed);
        Assert.Contains(fault, refused.Status.Detail, StringComparison.Ordinal);
        Assert.Empty(fixture.Relay.Grid.Calls);
    }

    // Some libraries write the zeros and empty strings that they are given.
    [Fact]
    public async Task A_default_that_is_written_out_counts_as_unset()
    {
        using var grpc = new GrpcCaller(fixture.Relay, fixture.Authorities.Client("verbose"));
        await grpc.SendAsync("ListRequests", Convert.FromHexString("0a00100018002200"));
        Assert.Equal(new RequestQuery(), Assert.Single(fixture.Relay.Grid.Calls.Last().Arguments));
    }

    [Fact]
    public async Task A_list_is_bounded()
    {
        using var grpc = new GrpcCaller(fixture.Relay, fixture.Authorities.Client("many"));
        var submission = new Proto.ApprovedSubmission
        {
            Approvals = { Enumerable.Repeat(new Proto.RequestApproval(), ProtobufReader.ItemsMax) },
        };
        await grpc.CallAsync("ExecuteApproved", submission);

        submission.Approvals.Add(new Proto.RequestApproval());
        await GrpcCaller.AssertRefusedAsync(
            grpc.CallAsync("ExecuteApproved", submission),
            StatusCode.ResourceExhausted,
            RefusalCode.InputTooLarge
        );
    }

    [Fact]
    public async Task The_largest_document_fits()
    {
        using var grpc = new GrpcCaller(fixture.Relay, fixture.Authorities.Client("large"));
        await grpc.CallAsync(
            "SubmitRequest",
            new Proto.RequestSubmission { Document = ByteString.CopyFrom(new byte[SigningSubject.Document.Limit]) }
        );
        var submission = Assert.IsType<RequestSubmission>(fixture.Relay.Grid.Calls.Last().Arguments[0]);
        Assert.Equal(SigningSubject.Document.Limit, submission.Document?.Length);
    }

    [Fact]
    public void Random_messages_are_read_or_refused()
    {
        var random = Seeded.New(out var seed);
        foreach (var method in GrpcMethod.All)
        {
            for (var i = 0; i < 300; i++)
            {
                // Small values are mostly tags and lengths that fit.
                byte[] bytes = [.. Enumerable.Range(0, random.Next(12)).Select(_ => (byte)random.Next(random.Next(4) == 0 ? 256 : 28))];
                var failure = Record.Exception(() => ProtobufReader.Read(bytes, method.Descriptor.InputType));
                Assert.True(failure is null, $"{method.Path} {Hex.Encode(bytes)}: {failure} {seed}");
            }
        }
    }

    [Theory]
    [InlineData("", "3 input.malformed")]
    [InlineData("00000000", "3 input.malformed")]
    [InlineData("0000000002" + "08", "3 input.malformed")]
    [InlineData(EmptyMessage + EmptyMessage, "3 input.malformed")]
    [InlineData("0100000000", "3 input.unsupported")]
    public async Task A_body_that_is_not_one_plain_message_is_refused(string hex, string expected) =>
        Assert.Equal(expected, await StatusAsync(fixture.Relay, "GetGrid", Body(hex)));

    [Theory]
    [InlineData("Unknown")]
    [InlineData("getgrid")]
    [InlineData("GetGrid/")]
    [InlineData("GetGrid?limit=1")]
    [InlineData("../v1/clusters/1/sync")]
    public async Task A_method_has_one_spelling(string method) =>
        Assert.Equal("12 resource.unknown", await StatusAsync(fixture.Relay, method, Body(EmptyMessage)));

    [Fact]
    public async Task A_method_is_not_called_with_JSON()
    {
        using var raw = fixture.Relay.Raw();
        using var response = await raw.PostAsync(Service + "GetGrid", TestRelay.Json("{}"));
        await Problems.AssertAsync(response, HttpStatusCode.UnsupportedMediaType, RefusalCode.InputUnsupported);
    }

    [Fact]
    public async Task An_oversized_message_is_refused_before_it_is_sent()
    {
        var justAbove = (new RelayLimits().RequestBody / 2) + 1;
        Assert.Equal("8 input.too-large", await StatusAsync(fixture.Relay, "SubmitRequest", new UnendingBody($"00{justAbove:x8}")));
    }

    [Fact]
    public async Task A_message_that_does_not_arrive_is_refused()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options =>
            options.Limits.BodyTimeout = TimeSpan.FromSeconds(0.1)
        );
        Assert.Equal("4 input.timeout", await StatusAsync(relay, "SubmitRequest", new UnendingBody("0000000009")));
    }

    // By hand: a gRPC library would end the call itself, and hide whether the relay does.
    [Theory]
    [InlineData("50m", 600, "4 grid.unavailable")]
    [InlineData("99999999H", 0.1, "14 grid.unavailable")]
    public async Task A_call_ends_at_its_deadline_or_at_the_relays_limit(string timeout, double limitSeconds, string expected)
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options =>
            options.Limits.RequestTimeout = TimeSpan.FromSeconds(limitSeconds)
        );
        relay.Grid.Before = (call, token) =>
            call.Method == nameof(IVaultGrid.GetGridAsync)
                ? new TaskCompletionSource<Refusal?>().Task.WaitAsync(token)
                : Task.FromResult<Refusal?>(null);
        Assert.Equal(expected, await StatusAsync(relay, "GetGrid", Body(EmptyMessage), timeout));
    }

    [Theory]
    [InlineData("2H", 7200.0)]
    [InlineData("2M", 120.0)]
    [InlineData("2S", 2.0)]
    [InlineData("250m", 0.25)]
    [InlineData("250000u", 0.25)]
    [InlineData("62500000n", 0.0625)]
    [InlineData("123456789S", null)]
    [InlineData("-1S", null)]
    [InlineData("2s", null)]
    [InlineData("S", null)]
    public void A_timeout_is_read_in_every_unit(string header, double? seconds)
    {
        var request = new DefaultHttpContext().Request;
        request.Headers["grpc-timeout"] = header;
        Assert.Equal(seconds, GrpcProtocol.Timeout(request)?.TotalSeconds);
    }

    private static ByteArrayContent Body(string hex) => new(Convert.FromHexString(hex));

    private static async Task<string> StatusAsync(TestRelay relay, string method, HttpContent body, string? timeout = null)
    {
        using var raw = relay.Raw();
        using var request = new HttpRequestMessage(HttpMethod.Post, Service + method) { Version = HttpVersion.Version20, Content = body };
        body.Headers.ContentType = new("application/grpc");
        if (timeout is not null)
            request.Headers.Add("grpc-timeout", timeout);
        using var response = await raw.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return $"{response.Headers.GetValues("grpc-status").Single()} {response.Headers.GetValues("vaultgrid-code").Single()}";
    }

    /// <summary>Sends some bytes and never ends.</summary>
    private sealed class UnendingBody(string hex) : HttpContent
    {
        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
            SerializeToStreamAsync(stream, context, CancellationToken.None);

        protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context, CancellationToken cancellationToken)
        {
            await stream.WriteAsync(Convert.FromHexString(hex), cancellationToken);
            await stream.FlushAsync(cancellationToken);
            await Task.Delay(Timeout.Infinite, cancellationToken);
        }

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }
}

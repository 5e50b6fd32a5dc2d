using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>Grpc.Net.Client under a client's certificate. It calls the methods of bridge.proto by name.</summary>
internal sealed class GrpcCaller(TestRelay relay, IssuedFiles issued) : IDisposable
{
    private static readonly Marshaller<byte[]> Bytes = Marshallers.Create(bytes => bytes, bytes => bytes);

    private readonly GrpcChannel _channel = GrpcChannel.ForAddress(relay.Address, new() { HttpClient = relay.Raw(issued) });

    public static GrpcMethod Method(string name) => GrpcMethod.All.Single(method => method.Descriptor.Name == name);

    public async Task<IMessage> CallAsync(string method, IMessage request, CallOptions options = default) =>
        Method(method).Descriptor.OutputType.Parser.ParseFrom(await SendAsync(method, request.ToByteArray(), options));

    public async Task<byte[]> SendAsync(string method, byte[] message, CallOptions options = default)
    {
        var described = new Method<byte[], byte[]>(MethodType.Unary, "vaultgrid.v1.Bridge", method, Bytes, Bytes);
        using var call = _channel.CreateCallInvoker().AsyncUnaryCall(described, host: null, options, message);
        return await call;
    }

    public AsyncServerStreamingCall<Rpc.V1.EventPage> FollowEvents(Rpc.V1.FollowEventsRequest request)
    {
        var pages = Marshallers.Create<Rpc.V1.EventPage>(page => page.ToByteArray(), bytes => Rpc.V1.EventPage.Parser.ParseFrom(bytes));
        var described = new Method<byte[], Rpc.V1.EventPage>(
            MethodType.ServerStreaming,
            "vaultgrid.v1.Bridge",
            "FollowEvents",
            Bytes,
            pages
        );
        return _channel.CreateCallInvoker().AsyncServerStreamingCall(described, host: null, default, request.ToByteArray());
    }

    public static async Task<RpcException> AssertRefusedAsync(Task call, StatusCode status, RefusalCode code)
    {
        var refused = await Assert.ThrowsAsync<RpcException>(() => call);
        Assert.Equal((status, code.Name()), (refused.StatusCode, refused.Trailers.GetValue("vaultgrid-code")));
        return refused;
    }

    public void Dispose() => _channel.Dispose();
}

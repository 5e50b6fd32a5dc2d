using System.Net.Sockets;
using VaultGrid.Enclave.Contracts.Framing;

namespace VaultGrid.Enclave.Tests;

/// <summary>What the socket's server refuses itself.</summary>
public sealed class ServerGuardTests : IDisposable
{
    private readonly TestStore _store = new();

    public ServerGuardTests() => _ = _store.TryStart().Value;

    private string Socket => Path.Combine(_store.Root, "socket");

    public void Dispose() => _store.Dispose();

    [Fact]
    public async Task It_listens_only_where_a_socket_can_be_and_nothing_else_is()
    {
        Refused.With(RefusalCode.InputMalformed, Start(Socket + new string('x', 108)), "longer than");
        Refused.With(RefusalCode.InputMalformed, Start(Path.Combine(Socket, "below")), "can't be made");
        Refused.With(RefusalCode.EnclaveBusy, Start(_store.KeyFile));
        Assert.Equal(32, new FileInfo(_store.KeyFile).Length);
        await using var first = Start(Socket).Value;
        Refused.With(RefusalCode.EnclaveBusy, Start(Socket));
    }

    [Fact]
    public async Task One_call_too_many_is_refused_until_another_has_ended()
    {
        await using var server = Start(Socket).Value;
        await using var connection = new EnclaveConnection(Socket);
        Assert.True(server.TryBegin());
        Refused.With(RefusalCode.EnclaveBusy, await connection.AskAsync(new StatusCall(), default), "1 calls are under way");
        server.End();
        Assert.Null((await connection.AskAsync(new StatusCall(), default)).Refusal);
    }

    [Theory]
    [InlineData(TracedFrame.Kind, 0, RefusalCode.InputMalformed, "too short")]
    [InlineData(TracedFrame.Kind, TracedFrame.IdSize, RefusalCode.InputMalformed, "too short")]
    [InlineData(99, 0, RefusalCode.InputUnsupported, "call 99")]
    public async Task What_is_no_call_is_refused_and_the_connection_goes_on(byte kind, int length, RefusalCode code, string saying)
    {
        await using var server = Start(Socket).Value;
        await using var connection = new EnclaveConnection(Socket);
        Refused.With(code, await connection.CallAsync((EnclaveCallKind)kind, new byte[length], default), saying);
        Assert.Null((await connection.AskAsync(new PingCall(), default)).Refusal);
    }

    [Fact]
    public async Task What_is_no_frame_is_refused_before_the_connection_ends()
    {
        await using var server = Start(Socket).Value;
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(Socket));
        await using var stream = new NetworkStream(socket);
        await stream.WriteAsync((byte[])[0, 0, 0, 10, 2, (byte)EnclaveCallKind.Ping, .. new byte[8]]);
        using var answer = new MemoryStream();
        await stream.CopyToAsync(answer);
        Assert.Equal(RefusalCode.FrameVersion, RefusalCodec.Read(answer.ToArray().AsSpan(FrameHeader.Size)).Code);
    }

    private Outcome<EnclaveServer> Start(string path) =>
        EnclaveServer.Start(
            new UnixEntrance(path, new HashSet<uint> { Native.Posix.EffectiveUser() }),
            _store.Core!,
            new ServerLimits { CallsUnderWay = 1, FrameTime = TimeSpan.FromMinutes(3) }
        );
}

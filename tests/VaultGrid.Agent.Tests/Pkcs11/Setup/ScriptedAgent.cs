using System.Collections.Concurrent;
using System.Net.Sockets;
using VaultGrid.Pkcs11;

namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>A socket that answers one request on each connection with bytes that a test chose, and then closes it.</summary>
internal sealed class ScriptedAgent : IDisposable
{
    private readonly Socket _listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);

    public ScriptedAgent(AgentGrid grid, Func<RequestHeader, byte[]> answer)
    {
        Path = System.IO.Path.Combine(grid.Folder, System.IO.Path.GetRandomFileName());
        _listener.Bind(new UnixDomainSocketEndPoint(Path));
        _listener.Listen();
        _ = Task.Run(() => ServeAsync(answer));
    }

    public string Path { get; }

    public ConcurrentQueue<RequestHeader> Requests { get; } = new();

    public static byte[] Ok(ReadOnlySpan<byte> output)
    {
        var header = new byte[AnswerHeader.Length];
        new AnswerHeader(ReturnValue.Ok, output.Length).Write(header);
        return [.. header, .. output];
    }

    public void Dispose() => _listener.Dispose();

    private async Task ServeAsync(Func<RequestHeader, byte[]> answer)
    {
        while (true)
        {
            await using var stream = new NetworkStream(await _listener.AcceptAsync(), ownsSocket: true);
            var header = new byte[RequestHeader.Length];
            await stream.ReadExactlyAsync(header);
            Assert.True(RequestHeader.TryRead(header, out var request));
            await stream.ReadExactlyAsync(new byte[request.DataLength + request.SignatureLength]);
            Requests.Enqueue(request);

            // From here on the module can't send, so it takes a new connection whenever its next request comes.
            stream.Socket.Shutdown(SocketShutdown.Receive);
            await stream.WriteAsync(answer(request));
        }
    }
}

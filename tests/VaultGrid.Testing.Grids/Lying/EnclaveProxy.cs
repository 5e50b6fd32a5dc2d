using System.Net.Sockets;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Enclave.Contracts.Framing;

namespace VaultGrid.Testing;

/// <summary>The <see cref="LyingSilo"/>'s connections for one node: a socket that the real silo takes for the enclave's.</summary>
internal sealed class EnclaveProxy : IAsyncDisposable
{
    private readonly Socket _listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly Func<EnclaveCallKind, ReadOnlyMemory<byte>, Task<Outcome<ReadOnlyMemory<byte>>>> _answer;

    public EnclaveProxy(string enclave, Func<EnclaveCallKind, ReadOnlyMemory<byte>, Task<Outcome<ReadOnlyMemory<byte>>>> answer)
    {
        (Socket, Enclave, _answer) = (enclave + ".l", new EnclaveConnection(enclave), answer);
        _listener.Bind(new UnixDomainSocketEndPoint(Socket));
        _listener.Listen();
        _ = UntilClosedAsync(AcceptAsync);
    }

    public string Socket { get; }

    public EnclaveConnection Enclave { get; }

    public ValueTask DisposeAsync()
    {
        _listener.Dispose();
        return Enclave.DisposeAsync();
    }

    private static async Task UntilClosedAsync(Func<Task> work)
    {
        try
        {
            await Task.Run(work, CancellationToken.None);
        }
        catch (Exception closed) when (closed is SocketException or IOException or ObjectDisposedException)
        {
            // The silo connects again when it needs to.
        }
    }

    private async Task AcceptAsync()
    {
        while (true)
        {
            var silo = await _listener.AcceptAsync();
            _ = UntilClosedAsync(() => ServeAsync(silo));
        }
    }

    private async Task ServeAsync(Socket silo)
    {
        await using var stream = new NetworkStream(silo, ownsSocket: true);
        using var writing = new SemaphoreSlim(1);
        var head = new byte[FrameHeader.Size];
        while (true)
        {
            await stream.ReadExactlyAsync(head);
            var header = FrameHeader.Read(head).Value;
            var body = new byte[header.BodyLength];
            await stream.ReadExactlyAsync(body);
            _ = UntilClosedAsync(async () =>
            {
                var frame = await AnswerAsync(header, body);
                await writing.WaitAsync();
                await stream.WriteAsync(frame);
                writing.Release();
            });
        }
    }

    private async Task<byte[]> AnswerAsync(FrameHeader call, byte[] body)
    {
        // Refused like this, a silo sends its calls again without traces.
        var outcome =
            call.Kind == TracedFrame.Kind
                ? new Refusal(RefusalCode.InputUnsupported, "no traces")
                : await _answer((EnclaveCallKind)call.Kind, body);
        var (kind, answer) = outcome.Is(out var given, out var refusal)
            ? (AnswerKind.Answer, given)
            : (AnswerKind.Refusal, Wire.Write(writer => RefusalCodec.Write(writer, refusal)));

        var frame = new byte[FrameHeader.Size + answer.Length];
        new FrameHeader(answer.Length, (byte)kind, call.Correlation).Write(frame);
        answer.CopyTo(frame.AsMemory(FrameHeader.Size));
        return frame;
    }
}

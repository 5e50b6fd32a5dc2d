using System.IO.Pipelines;
using System.Security.Authentication;
using Microsoft.AspNetCore.Connections;
using VaultGrid.Crypto.Tls;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

/// <summary>
/// A constrained device's connection to its gateway: TLS-PSK under the web server, with the device's identity as the PSK identity.
/// </summary>
internal sealed class GatewayLink(TlsPskStream tls) : IDuplexPipe
{
    private static readonly TimeSpan HandshakePatience = TimeSpan.FromSeconds(30);

    public DeviceId Device { get; } = DeviceId.Parse(tls.Identity).Value;

    public PipeReader Input { get; } = PipeReader.Create(tls, new StreamPipeReaderOptions(leaveOpen: true));

    public PipeWriter Output { get; } = PipeWriter.Create(tls, new StreamPipeWriterOptions(leaveOpen: true));

    public static async Task ServeAsync(ConnectionContext connection, TicketOffice tickets, ConnectionDelegate next, Action<string> log)
    {
        var transport = connection.Transport;
        try
        {
            using var limit = new CancellationTokenSource(HandshakePatience);
            await using var tls = await TlsPskStream.AcceptAsync(
                new PipeStream(transport),
                identity => DeviceId.Parse(identity).Is(out var id, out _) ? tickets.LinkKey(id) : null,
                limit.Token
            );
            var link = new GatewayLink(tls);
            connection.Features.Set(link);
            connection.Transport = link;
            await next(connection);
            await link.Output.CompleteAsync();
            await tls.ShutdownAsync(connection.ConnectionClosed);
        }
        catch (AuthenticationException fault)
        {
            // The device gets only the number of an alert, and seldom has a screen.
            log(
                $"refused a device at {connection.RemoteEndPoint}: {fault.Message}; check its identity, link key and cipher suites (docs/more/dpk.md)"
            );
        }
        catch (Exception fault) when (fault is IOException or OperationCanceledException)
        {
            // The device has gone.
        }
        finally
        {
            connection.Transport = transport;
        }
    }

    private sealed class PipeStream(IDuplexPipe pipe) : Stream
    {
        private readonly Stream _input = pipe.Input.AsStream(leaveOpen: true),
            _output = pipe.Output.AsStream(leaveOpen: true);

        public override bool CanRead => true;

        public override bool CanWrite => true;

        public override bool CanSeek => false;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            _input.ReadAsync(buffer, cancellationToken);

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
            _output.WriteAsync(buffer, cancellationToken);

        public override Task FlushAsync(CancellationToken cancellationToken) => _output.FlushAsync(cancellationToken);

        public override int Read(byte[] buffer, int offset, int count) => _input.Read(buffer, offset, count);

        public override void Write(byte[] buffer, int offset, int count) => _output.Write(buffer, offset, count);

        public override void Flush() => _output.Flush();

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();
    }
}

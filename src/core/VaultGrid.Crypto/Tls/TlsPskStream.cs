using System.Net.Security;
using System.Security.Authentication;
using System.Text;

namespace VaultGrid.Crypto.Tls;

/// <summary>
/// TLS 1.3 or 1.2 with a pre-shared key and always an ephemeral exchange, over any stream, which it takes over. One read and one write may
/// run at a time.
/// </summary>
/// <remarks>
/// Call <see cref="ShutdownAsync"/> after the last write: to its reader a connection that ends without it was cut, and reading throws.
/// </remarks>
public sealed class TlsPskStream : Stream
{
    /// <summary>The most bytes of an identity.</summary>
    public const int IdentityLimit = 255;

    private const int RecordLength = 16 * 1024,
        RecordOverhead = 256;

    private readonly Stream _transport;
    private readonly TlsPskSession _session;
    private readonly byte[] _incoming = new byte[RecordLength + RecordOverhead];
    private readonly byte[] _outgoing = new byte[RecordLength + RecordOverhead];

    private TlsPskStream(Stream transport, TlsPskSession session) => (_transport, _session) = (transport, session);

    /// <summary>The identity of the key that both sides have.</summary>
    public string Identity => _session.Identity;

    /// <summary>The suite that was agreed on.</summary>
    public TlsCipherSuite CipherSuite => _session.Suite;

    public override bool CanRead => _transport.CanRead;

    public override bool CanWrite => _transport.CanWrite;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Shakes hands as the client. The key stays the caller's.</summary>
    /// <exception cref="AuthenticationException">The server doesn't have the key, or no suite in common.</exception>
    public static Task<TlsPskStream> ConnectAsync(
        Stream transport,
        string identity,
        SecretBytes key,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(transport);
        ArgumentException.ThrowIfNullOrEmpty(identity);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Encoding.UTF8.GetByteCount(identity), IdentityLimit, nameof(identity));
        ArgumentNullException.ThrowIfNull(key);
        return new TlsPskStream(transport, new TlsPskSession(identity, _ => key.Clone())).NegotiateAsync(cancellationToken);
    }

    /// <summary>Shakes hands as the server.</summary>
    /// <param name="transport">The connection.</param>
    /// <param name="keyOf">
    /// A copy of an identity's key, which is wiped after use; null for an unknown one. Anybody may have sent the identity.
    /// </param>
    /// <param name="cancellationToken">The only limit on how long a client may take.</param>
    /// <exception cref="AuthenticationException">The client doesn't have a known key, or no suite in common.</exception>
    public static Task<TlsPskStream> AcceptAsync(
        Stream transport,
        Func<string, SecretBytes?> keyOf,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(transport);
        ArgumentNullException.ThrowIfNull(keyOf);
        return new TlsPskStream(transport, new TlsPskSession(null, keyOf)).NegotiateAsync(cancellationToken);
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (!buffer.IsEmpty)
        {
            if (_session.Decrypt(buffer.Span) is { } count)
                return count;
            await ReceiveAsync(cancellationToken).ConfigureAwait(false);
        }

        return 0;
    }

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (!buffer.IsEmpty)
        {
            var length = Math.Min(buffer.Length, RecordLength);
            _session.Encrypt(buffer.Span[..length]);
            await SendAsync(cancellationToken).ConfigureAwait(false);
            buffer = buffer[length..];
        }
    }

    /// <summary>Tells the peer that nothing more will be written.</summary>
    public async Task ShutdownAsync(CancellationToken cancellationToken = default)
    {
        _session.Shutdown();
        await SendAsync(cancellationToken).ConfigureAwait(false);
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) => ReadAsync(buffer, offset, count).GetAwaiter().GetResult();

    public override void Write(byte[] buffer, int offset, int count) => WriteAsync(buffer, offset, count).GetAwaiter().GetResult();

    public override void Flush() => _transport.Flush();

    public override Task FlushAsync(CancellationToken cancellationToken) => _transport.FlushAsync(cancellationToken);

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _session.Dispose();
            _transport.Dispose();
        }

        base.Dispose(disposing);
    }

    private async Task<TlsPskStream> NegotiateAsync(CancellationToken cancellationToken)
    {
        try
        {
            while (!await StepAsync(cancellationToken).ConfigureAwait(false))
                await ReceiveAsync(cancellationToken).ConfigureAwait(false);
            return this;
        }
        catch (Exception fault)
        {
            await DisposeAsync().ConfigureAwait(false);
            if (fault is IOException)
                throw new AuthenticationException(fault.Message, fault);
            throw;
        }
    }

    private async Task<bool> StepAsync(CancellationToken cancellationToken)
    {
        try
        {
            return _session.Negotiate();
        }
        finally
        {
            // After a failure this is the alert that tells the peer why.
            await SendAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    private async ValueTask SendAsync(CancellationToken cancellationToken)
    {
        while (_session.TakeOutgoing(_outgoing) is > 0 and var count)
            await _transport.WriteAsync(_outgoing.AsMemory(0, count), cancellationToken).ConfigureAwait(false);
        await _transport.FlushAsync(cancellationToken).ConfigureAwait(false);
    }

    private async ValueTask ReceiveAsync(CancellationToken cancellationToken)
    {
        var count = await _transport.ReadAsync(_incoming, cancellationToken).ConfigureAwait(false);
        if (count == 0)
            throw new IOException("The connection ended before TLS was closed: what was read may be cut short.");
        _session.PutIncoming(_incoming.AsSpan(0, count));
    }
}

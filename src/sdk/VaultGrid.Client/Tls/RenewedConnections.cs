using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>
/// Sends no call over a connection whose handshake no longer counts: after newer lists, after a list has run out, or after this side's
/// certificate was renewed, calls get new connections. The old ones end with their calls.
/// </summary>
internal sealed class RenewedConnections(
    Func<HttpMessageHandler> open,
    TlsIdentity identity,
    KnownAuthorities authorities,
    TimeProvider time
) : HttpMessageHandler
{
    private readonly Lock _gate = new();
    private Pool? _pool;
    private bool _isDisposed;

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var pool = Enter();
        try
        {
            return await pool.Connections.SendAsync(request, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            lock (_gate)
                pool.LeaveNeedsLock();
        }
    }

    protected override void Dispose(bool disposing)
    {
        lock (_gate)
        {
            _pool?.LeaveNeedsLock();
            (_pool, _isDisposed) = (null, true);
        }

        base.Dispose(disposing);
    }

    private static DateTimeOffset NextOverdue(TrustedAuthorities known, DateTimeOffset now) =>
        known.Authorities.Select(authority => known.ListOf(authority)?.NextUpdate).Where(end => end >= now).Min()
        ?? DateTimeOffset.MaxValue;

    private Pool Enter()
    {
        var (known, certificate, now) = (authorities.Current, identity.Certificate, time.GetUtcNow());
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            if (_pool is null || _pool.Known != known || !ReferenceEquals(_pool.Certificate, certificate) || now > _pool.Until)
            {
                _pool?.LeaveNeedsLock();
                _pool = new Pool(new HttpMessageInvoker(open()), known, certificate, NextOverdue(known, now));
            }

            _pool.EnterNeedsLock();
            return _pool;
        }
    }

    private sealed record Pool(HttpMessageInvoker Connections, TrustedAuthorities Known, RoleCertificate Certificate, DateTimeOffset Until)
    {
        // The handler itself is the first.
        private int _users = 1;

        public void EnterNeedsLock() => _users++;

        public void LeaveNeedsLock()
        {
            if (--_users == 0)
                Connections.Dispose();
        }
    }
}

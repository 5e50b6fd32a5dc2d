using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>
/// A grid over REST with mutual TLS 1.3. The relay's certificate counts by VaultGrid's rules alone (chain to the pinned root, role, host
/// name, revocation lists); calls that may be made twice are repeated when the grid is busy or a connection is lost. Safe from any thread;
/// keep one.
/// </summary>
public sealed partial class VaultGridClient : IVaultGrid, IDisposable
{
    private readonly HttpClient[] _owned;

    /// <summary>Makes a client over any transport; the rights check is one.</summary>
    internal VaultGridClient(IOperationTransport transport, params HttpClient[] owned) => (Transport, _owned) = (transport, owned);

    internal IOperationTransport Transport { get; }

    /// <summary>Makes a client; connects at the first call.</summary>
    /// <param name="options">Where and how.</param>
    /// <param name="identity">Who calls: a certificate of the client role (or relay, for relays). Not disposed with the client.</param>
    /// <param name="authorities">
    /// What servers are verified by; <see cref="KnownAuthorities.Take"/> newer lists before the old ones are overdue.
    /// </param>
    /// <param name="time">The clock.</param>
    /// <returns>The client, or <c>input.malformed</c> where an option makes no sense.</returns>
    public static Outcome<VaultGridClient> Create(
        VaultGridClientOptions options,
        TlsIdentity identity,
        KnownAuthorities authorities,
        TimeProvider time
    )
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(identity);
        ArgumentNullException.ThrowIfNull(authorities);
        if (options.Check() is { } refusal)
            return refusal;

        // Revocation lists prove themselves, whoever brings them: they alone may come from, and go to, a server whose own lists have run
        // out.
        var http = Http(options, Handler(options, identity, authorities, time, OverdueLists.Refused));
        var news = Http(options, Handler(options, identity, authorities, time, OverdueLists.Tolerated));
        return new VaultGridClient(new RestTransport(new GridHttp(http, options, time), new GridHttp(news, options, time)), http, news);
    }

    /// <summary>
    /// Makes a client over another way of carrying HTTP calls, which sees to it by itself that it reaches the grid that is meant.
    /// </summary>
    /// <param name="options">How; the address stands for the grid alone.</param>
    /// <param name="handler">Carries the calls; disposed of with the client.</param>
    /// <param name="time">The clock.</param>
    public static Outcome<VaultGridClient> Over(VaultGridClientOptions options, HttpMessageHandler handler, TimeProvider time)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(handler);
        if (options.Check() is { } refusal)
            return refusal;
        var http = Http(options, handler);
        var calls = new GridHttp(http, options, time);
        return new VaultGridClient(new RestTransport(calls, calls), http);
    }

    /// <summary>What carries calls over verified TLS; for those who carry HTTP calls of others on.</summary>
    internal static SocketsHttpHandler Handler(
        VaultGridClientOptions options,
        TlsIdentity identity,
        KnownAuthorities authorities,
        TimeProvider time,
        OverdueLists overdue
    ) =>
        new()
        {
            ConnectCallback = new GridConnector(identity, authorities, time, overdue).ConnectAsync,
            ConnectTimeout = options.ConnectTimeout,
            MaxConnectionsPerServer = options.Connections,
            EnableMultipleHttp2Connections = true,

            // Connections are renewed, so that a revoked server or a new certificate of one's own is noticed.
            PooledConnectionLifetime = TimeSpan.FromMinutes(10),
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = false,
        };

    /// <summary>The same grid on somebody's behalf: believed where this side's certificate is a relay's. Shares the connections.</summary>
    /// <param name="caller">Who calls in truth.</param>
    /// <param name="hops">Which relay in a row this is: 1 where the caller is connected to it.</param>
    public IVaultGrid OnBehalfOf(CertificateIdentity caller, int hops = 1)
    {
        ArgumentNullException.ThrowIfNull(caller);
        ArgumentOutOfRangeException.ThrowIfLessThan(hops, 1);
        return Transport is RestTransport rest
            ? new VaultGridClient(rest with { Forwarding = new Forwarding(caller.Uri, hops) })
            : throw new InvalidOperationException("Only a client that calls over HTTP can name another caller.");
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var http in _owned)
            http.Dispose();
    }

    private static HttpClient Http(VaultGridClientOptions options, HttpMessageHandler handler) =>
        new(handler, disposeHandler: true) { BaseAddress = options.Address, Timeout = Timeout.InfiniteTimeSpan };
}

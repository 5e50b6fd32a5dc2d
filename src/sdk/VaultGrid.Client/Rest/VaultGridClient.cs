using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>
/// A grid over REST with mutual TLS 1.3. The relay's certificate counts by VaultGrid's rules alone (chain to the pinned root, role, host
/// name, revocation lists); calls that may be made twice are repeated when the grid is busy or a connection is lost. It keeps its lists
/// current by itself. Safe from any thread; keep one.
/// </summary>
public sealed partial class VaultGridClient : IVaultGrid, IDisposable
{
    private static readonly TimeSpan PingAfter = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(10);

    private readonly HttpClient[] _owned;

    /// <summary>Makes a client over any transport; the rights check is one.</summary>
    internal VaultGridClient(IOperationTransport transport, params HttpClient[] owned) => (Transport, _owned) = (transport, owned);

    /// <summary>The sites that it may ask. A plain call goes to the home site.</summary>
    public GridSites Sites => Transport.Sites;

    internal IOperationTransport Transport { get; }

    private ClientUpkeep? Upkeep { get; init; }

    /// <summary>Makes a client; connects at the first call.</summary>
    /// <param name="options">Where and how.</param>
    /// <param name="identity">Who calls: a certificate of the client role (or relay, for relays). Not disposed with the client.</param>
    /// <param name="authorities">What servers are verified by. The client adds the newer CAs and lists that the grid has.</param>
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

        var once = options with { Retries = 0 };
        var relays = options.Addresses.Select(address => RelayConnections.To(address, options, identity, authorities, time)).ToList();
        var upkeep = new ClientUpkeep(options, identity, authorities, [.. relays.Select(relay => relay.ForLists(once, time))], time);
        var byItself = options.RefreshEvery == Timeout.InfiniteTimeSpan ? null : upkeep;
        var home = relays[GridSites.Home].Transport(options, time, byItself, GridSites.Home);
        IOperationTransport transport =
            relays.Count == 1
                ? home
                : new SiteTransport(
                    new GridSites(options, time),
                    home,
                    [.. relays.Select((relay, site) => relay.Transport(once, time, byItself, site))]
                );
        return new VaultGridClient(transport, [.. relays.SelectMany(relay => new[] { relay.Strict, relay.Tolerant })]) { Upkeep = upkeep };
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
        var http = RelayConnections.Http(options.Address, handler);
        var calls = new GridHttp(http, options, time);
        return new VaultGridClient(new RestTransport(calls, calls), http);
    }

    /// <summary>Makes a client that passes no relay. The address of its options stands for the grid alone.</summary>
    internal static VaultGridClient Over(
        VaultGridClientOptions options,
        IDirectTransports direct,
        TlsIdentity identity,
        KnownAuthorities authorities,
        TimeProvider time
    )
    {
        var transport = direct.For(identity.Certificate.Identity, options);
        return new VaultGridClient(transport) { Upkeep = new ClientUpkeep(options, identity, authorities, [transport], time) };
    }

    /// <summary>What carries calls over verified TLS; for those who carry HTTP calls of others on.</summary>
    internal static HttpMessageHandler Handler(
        VaultGridClientOptions options,
        TlsIdentity identity,
        KnownAuthorities authorities,
        TimeProvider time,
        OverdueLists overdue
    )
    {
        return new RenewedConnections(Open, identity, authorities, time);

        SocketsHttpHandler Open() =>
            new()
            {
                ConnectCallback = new GridConnector(identity, authorities, time, overdue).ConnectAsync,
                ConnectTimeout = options.ConnectTimeout,
                MaxConnectionsPerServer = options.Connections,
                EnableMultipleHttp2Connections = true,
                PooledConnectionLifetime = TimeSpan.FromMinutes(10),

                // A paused process keeps its connections open. With other sites to ask, nobody should wait for it.
                KeepAlivePingDelay = options.OtherSites.Count > 0 ? PingAfter : Timeout.InfiniteTimeSpan,
                KeepAlivePingTimeout = PingTimeout,
                KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
                AllowAutoRedirect = false,
                UseCookies = false,
                UseProxy = false,
            };
    }

    /// <summary>
    /// Takes a renewed certificate and a later Root from their files, and every site's newer CAs and lists. Calls do that by themselves;
    /// this is for who verifies others' certificates while making none.
    /// </summary>
    public Task RefreshAsync(CancellationToken cancellationToken) => Upkeep?.RefreshAsync(cancellationToken) ?? Task.CompletedTask;

    /// <summary>The same grid on somebody's behalf: believed where this side's certificate is a relay's. Shares the connections.</summary>
    /// <param name="caller">Who calls in truth.</param>
    /// <param name="hops">Which relay in a row this is: 1 where the caller is connected to it.</param>
    public IVaultGrid OnBehalfOf(CertificateIdentity caller, int hops = 1)
    {
        ArgumentNullException.ThrowIfNull(caller);
        ArgumentOutOfRangeException.ThrowIfLessThan(hops, 1);
        return ((Transport as SiteTransport)?.Home ?? Transport) is RestTransport rest
            ? new VaultGridClient(rest with { Forwarding = new Forwarding(caller.Uri, hops) })
            : throw new InvalidOperationException("Only a client that calls over HTTP can name another caller.");
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var http in _owned)
            http.Dispose();
    }
}

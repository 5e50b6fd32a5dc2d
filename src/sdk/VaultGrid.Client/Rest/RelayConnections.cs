using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>A client's connections to one relay.</summary>
/// <param name="Strict">For all calls but those that carry revocation lists.</param>
/// <param name="Tolerant">For those. Lists prove themselves: they may come from, and go to, a relay whose own have run out.</param>
internal sealed record RelayConnections(HttpClient Strict, HttpClient Tolerant)
{
    public static RelayConnections To(
        Uri address,
        VaultGridClientOptions options,
        TlsIdentity identity,
        KnownAuthorities authorities,
        TimeProvider time
    ) =>
        new(
            Http(address, VaultGridClient.Handler(options, identity, authorities, time, OverdueLists.Refused)),
            Http(address, VaultGridClient.Handler(options, identity, authorities, time, OverdueLists.Tolerated))
        );

    public static HttpClient Http(Uri address, HttpMessageHandler handler) =>
        new(handler, disposeHandler: true) { BaseAddress = address, Timeout = Timeout.InfiniteTimeSpan };

    public RestTransport Transport(VaultGridClientOptions options, TimeProvider time, ClientUpkeep? upkeep, int site) =>
        new(new GridHttp(Strict, options, time) { Upkeep = upkeep, Site = site }, new GridHttp(Tolerant, options, time));

    /// <summary>For a client's own refreshes, which must not cross an air gap behind the relay.</summary>
    public RestTransport ForLists(VaultGridClientOptions options, TimeProvider time)
    {
        var lists = new GridHttp(Tolerant, options, time) { AcceptsStale = true };
        return new RestTransport(lists, lists);
    }
}

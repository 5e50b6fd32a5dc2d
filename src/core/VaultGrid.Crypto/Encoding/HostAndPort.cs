using System.Net;

namespace VaultGrid.Crypto;

/// <summary>The address of a TCP peer, as settings and options have it.</summary>
public static class HostAndPort
{
    /// <summary>Reads <c>host:port</c>; an IPv6 address stands in brackets. Anything else is <c>input.malformed</c>.</summary>
    public static Outcome<EndPoint> Parse(string text) =>
        Uri.TryCreate($"tcp://{text}", UriKind.Absolute, out var uri)
        && uri is { Port: > 0, Host.Length: > 0, PathAndQuery: "/", UserInfo: "", Fragment: "" }
            ? At(uri.DnsSafeHost, uri.Port)
            : new Refusal(RefusalCode.InputMalformed, "an address is HOST:PORT, such as pump.example.com:7461 or [2001:db8::1]:7461");

    /// <summary>A port at an IP address, or at a name that is resolved at each connection.</summary>
    public static EndPoint At(string host, int port) =>
        IPAddress.TryParse(host, out var address) ? new IPEndPoint(address, port) : new DnsEndPoint(host, port);
}

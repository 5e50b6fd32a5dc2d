using System.Globalization;
using System.Net;

namespace VaultGrid.Cli.Agents;

internal static class ListenOption
{
    /// <summary>An address to listen on: <c>localhost</c> or an IP address, and a port, where 0 takes a free one.</summary>
    public static Option<IPEndPoint?> Create(string name, string description) =>
        new(name)
        {
            Description = description,
            HelpName = "HOST:PORT",
            CustomParser = result =>
            {
                if (result.Tokens is [var token] && EndpointOf(token.Value) is { } endpoint)
                    return endpoint;
                result.AddError($"{name} takes localhost or an IP address, and a port, such as 127.0.0.1:8545 or [::1]:8545");
                return null;
            },
        };

    public static IPEndPoint? EndpointOf(string text)
    {
        var colon = text.LastIndexOf(':');
        if (colon < 0 || !ushort.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var port))
            return null;
        var host = text[..colon];
        if (host == "localhost")
            return new IPEndPoint(IPAddress.Loopback, port);
        var isWhole = host.StartsWith('[') || host.Count(letter => letter == '.') == 3;
        return isWhole && IPAddress.TryParse(host, out var address) ? new IPEndPoint(address, port) : null;
    }
}

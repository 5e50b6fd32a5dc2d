using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace VaultGrid.Boot;

/// <summary>
/// <c>node.conf</c>: where the node is on its network. The host writes it, so it can set nothing else, and no option of the enclave.
/// </summary>
/// <remarks>The defaults are those of QEMU's user network.</remarks>
internal sealed record NodeSettings
{
    public IPAddress Address { get; private init; } = IPAddress.Parse("10.0.2.15");

    public int PrefixLength { get; private init; } = 24;

    public IPAddress? Gateway { get; private init; }

    public ushort Port { get; private init; } = 7443;

    /// <summary>Reads lines of <c>name=value</c>; <c>#</c> begins a comment.</summary>
    /// <exception cref="FormatException">A line can't be understood; the message names it.</exception>
    public static NodeSettings Of(string text)
    {
        var settings = new NodeSettings();
        foreach (var (index, line) in text.Split('\n').Select(line => line.Split('#')[0].Trim()).Index())
        {
            settings = settings.With(line.Split('=', StringSplitOptions.TrimEntries))
                ?? throw new FormatException(
                    $"line {index + 1} of node.conf is none of address=10.0.0.5/24, gateway=10.0.0.1 and port=7443"
                );
        }

        return settings;
    }

    private static IPAddress? AddressOf(string text) =>
        IPAddress.TryParse(text, out var address) && address.AddressFamily == AddressFamily.InterNetwork && $"{address}" == text
            ? address
            : null;

    private static ushort? NumberOf(string text) =>
        ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0 ? number : null;

    private NodeSettings? With(string[] line) =>
        line switch
        {
            [""] => this,
            ["address", var text] when text.Split('/') is [var host, var prefix] => (AddressOf(host), NumberOf(prefix))
                is ({ } address, <= 32 and var length)
                ? this with
                {
                    Address = address,
                    PrefixLength = length,
                }
                : null,
            ["gateway", var text] when AddressOf(text) is { } gateway => this with { Gateway = gateway },
            ["port", var text] when NumberOf(text) is >= 1024 and var port => this with { Port = port },
            _ => null,
        };
}

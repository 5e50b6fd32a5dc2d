using System.Globalization;

namespace VaultGrid.Model.Rules;

/// <summary>The domain of a sign-in (ERC-4361) as rules spell it: <c>app.example.com</c>, <c>localhost:3000</c>.</summary>
internal static class RuleSite
{
    private const int LongestHost = 253,
        UsualPort = 443;
    private const string Localhost = "localhost";

    /// <summary>True for a site and false for an address, of texts that are one or the other.</summary>
    public static bool Is(string text) => text == Localhost || text.AsSpan().ContainsAny('.', ':');

    /// <summary>A site without its port.</summary>
    public static string HostOf(string site) => site.Split(':')[0];

    /// <summary>The one spelling: lower case, without a last dot and without port 443. Null where the text is no site.</summary>
    public static string? Spell(string text)
    {
        var parts = text.Split(':');
        var host = parts[0].EndsWith('.') ? parts[0][..^1] : parts[0];
        if (parts.Length > 2 || !IsHost(host))
            return null;

        host = host.ToLowerInvariant();
        if (parts.Length == 1)
            return host;
        if (!Decimals.TryParse(parts[1], out var port) || port is 0 or > ushort.MaxValue)
            return null;
        return port == UsualPort ? host : string.Create(CultureInfo.InvariantCulture, $"{host}:{port}");
    }

    // Whoever writes an ENS name means its address, and a forbid that took the name for a site would stop no payment.
    private static bool IsHost(string host) =>
        host.Length <= LongestHost
        && (host.Contains('.', StringComparison.Ordinal) || host.Equals(Localhost, StringComparison.OrdinalIgnoreCase))
        && !host.EndsWith(".eth", StringComparison.OrdinalIgnoreCase)
        && host.Split('.').All(label => label.Length > 0 && label.All(c => char.IsAsciiLetterOrDigit(c) || c == '-'));
}

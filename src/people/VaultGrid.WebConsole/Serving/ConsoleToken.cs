using System.Security.Cryptography;
using System.Text;

namespace VaultGrid.WebConsole;

/// <summary>Admits a browser on the same machine. The token travels in a header: a cookie would go to every port of localhost.</summary>
internal sealed class ConsoleToken(string token)
{
    private readonly byte[] _expected = Digest($"Bearer {token}");

    public bool Admits(HttpRequest request) =>
        CryptographicOperations.FixedTimeEquals(Digest(request.Headers.Authorization.ToString()), _expected);

    private static byte[] Digest(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));
}

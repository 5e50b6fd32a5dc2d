using System.Net.Http.Headers;
using System.Text;

namespace VaultGrid.Chain;

/// <summary>Where a node is and how one logs in there. Nothing else sees its API key.</summary>
internal sealed class NodeEndpoint(Uri url, string? credentialsFile)
{
    // Shorter parts of an address are words such as "v3" and "rpc".
    private const int ShortestSecret = 6;

    // Providers also repeat a key in part. Shorter pieces of one turn up in any text.
    private const int ShortestPiece = 8;

    private readonly Uri _address = new(url.GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped));

    public HttpRequestMessage Request(string? below, byte[] body)
    {
        var login = Login(Credentials());
        var address = below is null ? _address : new UriBuilder(_address) { Path = $"{_address.AbsolutePath.TrimEnd('/')}/{below}" }.Uri;
        return new(HttpMethod.Post, address)
        {
            Headers = { Authorization = login },
            Content = new ByteArrayContent(body) { Headers = { ContentType = new("application/json") } },
        };
    }

    /// <summary>A node's words without what may be a key: providers repeat it when they refuse it.</summary>
    public string Redact(string words)
    {
        // Cut beyond what is shown, so that a key which begins in the shown part is still recognised.
        var text = words[..Math.Min(words.Length, NodeText.MostShown + ShortestPiece)];
        var isSecret = new bool[text.Length];
        foreach (var piece in Secrets().SelectMany(PiecesOf))
        {
            for (var at = Find(piece, 0); at >= 0; at = Find(piece, at + 1))
                isSecret.AsSpan(at, piece.Length).Fill(true);
        }

        var redacted = new StringBuilder();
        for (var at = 0; at < Math.Min(text.Length, NodeText.MostShown); at++)
        {
            if (!isSecret[at])
                redacted.Append(text[at]);
            else if (at == 0 || !isSecret[at - 1])
                redacted.Append("***");
        }

        return NodeText.Printable(redacted.ToString());

        int Find(string piece, int from) => text.IndexOf(piece, from, StringComparison.OrdinalIgnoreCase);
    }

    private static IEnumerable<string> PiecesOf(string secret)
    {
        var length = Math.Min(secret.Length, ShortestPiece);
        return Enumerable.Range(0, secret.Length - length + 1).Select(start => secret.Substring(start, length));
    }

    private static AuthenticationHeaderValue? Login(string credentials) =>
        credentials switch
        {
            "" => null,
            _ when credentials.Contains(':', StringComparison.Ordinal) => new(
                "Basic",
                Convert.ToBase64String(Encoding.UTF8.GetBytes(credentials))
            ),
            _ => new("Bearer", credentials),
        };

    // A key may stand in the host name, the path, the query or the login, and may come back with other escapes.
    private IEnumerable<string> Secrets()
    {
        var credentials = Credentials();
        var parts = url.PathAndQuery.Split('/', '?', '&', '=');
        string[] plain = [.. parts.Select(Uri.UnescapeDataString), url.Host, credentials, .. credentials.Split(':')];
        string[] encoded = [.. parts, .. plain.Select(Uri.EscapeDataString), Login(credentials)?.Parameter ?? ""];
        return plain.Concat(encoded).Where(secret => secret.Length >= ShortestSecret).Distinct();
    }

    private string Credentials()
    {
        if (credentialsFile is null)
            return Uri.UnescapeDataString(url.UserInfo);
        try
        {
            return SavedText.Read(File.ReadAllBytes(credentialsFile)).Trim().Split('\r', '\n')[0];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new NodeException(RefusalCode.ChainUnavailable, "its CredentialsFile can't be read");
        }
    }
}

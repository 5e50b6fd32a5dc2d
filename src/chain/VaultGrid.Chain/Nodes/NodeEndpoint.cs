using System.Net.Http.Headers;
using System.Text;

namespace VaultGrid.Chain;

/// <summary>Where a node is and how one logs in there. Nothing else sees its API key.</summary>
internal sealed class NodeEndpoint(Uri url, string? credentialsFile)
{
    // Shorter parts of an address are words such as "v3" and "rpc".
    private const int ShortestSecret = 6;

    private readonly Uri _address = new(url.GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped));

    public HttpRequestMessage Request(string? below, byte[] body)
    {
        var login = Login(Credentials());
        var address = below is null ? _address : new UriBuilder(_address) { Path = $"{_address.AbsolutePath.TrimEnd('/')}/{below}" }.Uri;
        return new(HttpMethod.Post, address) { Headers = { Authorization = login }, Content = new ByteArrayContent(body) { Headers = { ContentType = new("application/json") } } };
    }

    /// <summary>A node's words without what may be a key: providers repeat it when they refuse it.</summary>
    public string Redact(string words)
    {
        var credentials = Credentials();
        var parts = url.PathAndQuery.Split('/', '?', '&', '=');
        string[] secrets = [.. parts, .. parts.Select(Uri.UnescapeDataString), url.Host, credentials, .. credentials.Split(':'), Login(credentials)?.Parameter ?? ""];
        return NodeText.Printable(secrets.Where(secret => secret.Length >= ShortestSecret).OrderByDescending(secret => secret.Length)
            .Aggregate(words, (text, secret) => text.Replace(secret, "***", StringComparison.OrdinalIgnoreCase)));
    }

    private static AuthenticationHeaderValue? Login(string credentials) => credentials switch
    {
        "" => null,
        _ when credentials.Contains(':', StringComparison.Ordinal) => new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(credentials))),
        _ => new("Bearer", credentials),
    };

    private string Credentials()
    {
        if (credentialsFile is null) return Uri.UnescapeDataString(url.UserInfo);
        try
        {
            return SavedText.Read(File.ReadAllBytes(credentialsFile)).Trim().Split('\r', '\n')[0];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new NodeException(RefusalCode.ChainUnavailable, $"its CredentialsFile {credentialsFile} can't be read");
        }
    }
}

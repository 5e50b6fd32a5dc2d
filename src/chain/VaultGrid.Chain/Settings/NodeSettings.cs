namespace VaultGrid.Chain;

/// <summary>One node or provider of a chain.</summary>
public sealed class NodeSettings
{
    /// <summary>
    /// Its JSON-RPC endpoint, http or https. It may hold an API key or <c>user:password@</c>: no message and no trace shows it.
    /// </summary>
    public Uri? Url { get; set; }

    /// <summary>What messages call it.</summary>
    /// <value><c>node 1</c>, <c>node 2</c> and so on.</value>
    public string? Name { get; set; }

    /// <summary>
    /// A file with <c>user:password</c>, such as Bitcoin Core's <c>.cookie</c>, or with a bearer token. It is read at each call, so it may
    /// change.
    /// </summary>
    public string? CredentialsFile { get; set; }

    /// <summary>The most calls that the node gets in a second; null for no limit.</summary>
    public int? RequestsPerSecond { get; set; }
}

namespace VaultGrid.Client.Operations;

/// <summary>Builds an outgoing request from a route's path.</summary>
internal sealed class RequestWriter(string path)
{
    private string _path = path;
    private string _query = "";

    /// <summary>Path and query, relative to the grid's address.</summary>
    public string Target => _path + _query;

    /// <summary>Serialises the body. It is called late, so that a call that waits for its turn holds no second copy.</summary>
    public Func<byte[]>? Body { get; set; }

    /// <summary>Fills the parameter's place in the path, or else appends it to the query unless it is null.</summary>
    public void Text(string name, string? value)
    {
        var placeholder = $"{{{name}}}";
        if (_path.Contains(placeholder, StringComparison.Ordinal))
            _path = _path.Replace(placeholder, value, StringComparison.Ordinal);
        else if (value is not null)
            _query += $"{(_query.Length == 0 ? '?' : '&')}{name}={Uri.EscapeDataString(value)}";
    }
}

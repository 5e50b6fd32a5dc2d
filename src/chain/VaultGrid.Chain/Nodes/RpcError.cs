namespace VaultGrid.Chain;

/// <summary>The error object of JSON-RPC. Nodes share few codes, so the words mostly decide what it means.</summary>
internal sealed class RpcError
{
    public const int MethodNotFound = -32601;

    private const int MethodNotSupported = -32004,
        TooManyRequests = 429;

    // Taken before redaction, which hides every word that is also in the node's address.
    private readonly string _letters;

    private RpcError(long code, string words, string? data, NodeEndpoint endpoint)
    {
        Code = code;
        Message = endpoint.Redact(words);
        Data = data;
        _letters = Letters(words);
    }

    public long Code { get; }

    /// <summary>The node's words, fit to be shown.</summary>
    public string Message { get; }

    /// <summary>The error's data as it came, not fit to be shown.</summary>
    public string? Data { get; }

    /// <summary>EIP-1474 has one code for too many calls and for too many logs, so the words decide.</summary>
    public bool LimitsCalls =>
        Code is TooManyRequests
        || (
            !Says("revert")
            && Says(
                "rate limit",
                "rate exceeded",
                "request limit",
                "request count exceeded",
                "too many requests",
                "per second",
                "rps limit",
                "usage limit",
                "credits limited",
                "capacity limit",
                "quota",
                "throttl"
            )
        );

    /// <summary>True where the node or its gateway doesn't offer the method.</summary>
    public bool ForbidsMethod =>
        Code is MethodNotFound or MethodNotSupported
        || (
            Says("method")
            && !Says("revert")
            && Says(
                "not found",
                "not exist",
                "not available",
                "not supported",
                "unsupported",
                "not allowed",
                "not whitelisted",
                "not enabled",
                "disabled",
                "forbidden",
                "blocked",
                "restricted"
            )
        );

    /// <summary>True where the node has pruned a block's state, or hasn't got it yet.</summary>
    public bool LacksState =>
        IsPruned || (!Says("revert") && Says("header not found", "unknown block", "block not found", "cannot query unfinalized"));

    /// <summary>True where the node says that it doesn't keep what is asked for. One that doesn't know the block may only lag.</summary>
    public bool IsPruned =>
        !Says("revert")
        && Says(
            "missing trie node",
            "historical state",
            "state is not available",
            "no state available",
            "world state unavailable",
            "pruned",
            "state at block",
            "block out of range",
            "no historical rpc"
        );

    /// <summary>The error in an answer, if it has one. Gateways also write a bare text, or leave out the code.</summary>
    public static RpcError? Of(JsonElement? answer, NodeEndpoint endpoint)
    {
        var error = answer?.Member("error");
        if (error is { ValueKind: JsonValueKind.String } text)
            return new(code: 0, text.Text(), data: null, endpoint);
        if (error is not { ValueKind: JsonValueKind.Object } members)
            return null;

        var code = members.Member("code") is { ValueKind: JsonValueKind.Number } number && number.TryGetInt64(out var whole) ? whole : 0;
        var data = members.Member("data") is { ValueKind: JsonValueKind.Object } nested ? nested.Member("data") : members.Member("data");
        return new(code, members.Member("message")?.ToString() ?? $"error {code}", data?.ToString(), endpoint);
    }

    /// <summary>
    /// True where the message has one of these phrases. Only letters count: nodes write <c>NONCE_TOO_LOW</c> and <c>Nonce too low</c>.
    /// </summary>
    public bool Says(params IEnumerable<string> phrases) =>
        phrases.Any(phrase => _letters.Contains(Letters(phrase), StringComparison.OrdinalIgnoreCase));

    private static string Letters(string text) => string.Concat(text.Where(char.IsAsciiLetter));
}

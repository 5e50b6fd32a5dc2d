namespace VaultGrid.Chain;

/// <summary>The error object of JSON-RPC. <paramref name="Message"/> is fit to be shown, <paramref name="Data"/> is as it came.</summary>
internal sealed record RpcError(long Code, string Message, string? Data)
{
    public const int MethodNotFound = -32601;

    private const int BitcoinWarmingUp = -28, TooManyRequests = 429;

    /// <summary>EIP-1474 has one code for too many calls and for too many logs, so the words decide.</summary>
    public bool IsBusy => Code is BitcoinWarmingUp or TooManyRequests || (!Says("revert") && Says("rate limit", "rate exceeded", "request limit", "request count exceeded", "too many requests"));

    /// <summary>True where the message has one of these phrases. Only letters count: nodes write <c>NONCE_TOO_LOW</c> and <c>Nonce too low</c>.</summary>
    public bool Says(params IEnumerable<string> phrases)
    {
        var said = Letters(Message);
        return phrases.Any(phrase => said.Contains(Letters(phrase), StringComparison.OrdinalIgnoreCase));
    }

    private static string Letters(string text) => string.Concat(text.Where(char.IsAsciiLetter));
}

namespace VaultGrid.Chain.Bitcoin;

/// <summary>Error codes of Bitcoin Core's RPC, and calls for which an error is an answer.</summary>
internal static class CoreErrors
{
    public const int WrongUsage = -1,
        WalletError = -4,
        NoSuchTransaction = -5,
        InvalidParameter = -8,
        WarmingUp = -28;
    public const int WalletNotFound = -18,
        WalletAlreadyLoaded = -35,
        WalletAlreadyExists = -36;

    /// <summary>The answer about a transaction; null where the node doesn't know it.</summary>
    public static async Task<JsonElement?> IfKnownAsync(Task<JsonElement> call)
    {
        try
        {
            return await call;
        }
        catch (NodeException failure) when (failure.Error?.Code == NoSuchTransaction)
        {
            return null;
        }
    }

    /// <summary>The answer; null where the node forbids the method or answers with an error. An outage is still a failure.</summary>
    public static async Task<JsonElement?> IfOfferedAsync(this RpcNode node, string method, params JsonNode?[] parameters)
    {
        try
        {
            return (await node.CallAsync(method, parameters)).OrNull();
        }
        catch (NodeException failure) when (failure.Code == RefusalCode.ChainRefused)
        {
            return null;
        }
    }
}

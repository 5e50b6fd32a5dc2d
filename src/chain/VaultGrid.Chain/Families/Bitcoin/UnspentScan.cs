namespace VaultGrid.Chain.Bitcoin;

/// <summary>A search of a node's set of unspent outputs. A node runs one at a time.</summary>
internal static class UnspentScan
{
    /// <summary>The answer of <c>scantxoutset</c> for scripts in hex.</summary>
    public static async Task<JsonElement> RunAsync(RpcNode node, IEnumerable<string> scripts)
    {
        JsonArray descriptors = [.. scripts.Select(script => (JsonNode)$"raw({script})")];
        try
        {
            var scan = await node.CallLongAsync(path: null, "scantxoutset", "start", descriptors);
            return scan.GetProperty("success").GetBoolean()
                ? scan
                : throw new NodeException(RefusalCode.ChainUnavailable, "its scan of the unspent outputs was aborted");
        }
        catch (NodeException failure) when (failure.Error?.Says("already in progress") == true)
        {
            throw new NodeException(RefusalCode.ChainUnavailable, "it is scanning the unspent outputs for another account");
        }
    }
}

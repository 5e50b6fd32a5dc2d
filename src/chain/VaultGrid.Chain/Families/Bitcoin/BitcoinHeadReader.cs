namespace VaultGrid.Chain;

/// <summary>Reads the head of a Bitcoin node.</summary>
internal sealed class BitcoinHeadReader : IHeadReader
{
    // A header arrives before its block, and two blocks may be found within seconds.
    private const ulong BlocksInFlight = 2;

    public async Task<string?> SyncProgressAsync(RpcNode node)
    {
        var state = await node.CallAsync("getblockchaininfo");
        var blocks = state.GetProperty("blocks").GetUInt64();
        var headers = state.GetProperty("headers").GetInt64();
        return headers > (long)(blocks + BlocksInFlight) ? $"it is syncing, at block {blocks} of {headers}" : null;
    }

    public async Task<ulong> HeightAsync(RpcNode node) => (await node.CallAsync("getblockcount")).GetUInt64();

    public async Task<DateTimeOffset> BlockTimeAsync(RpcNode node)
    {
        var header = await node.CallAsync("getblockheader", (await node.CallAsync("getbestblockhash")).Text());
        return DateTimeOffset.FromUnixTimeSeconds(header.GetProperty("time").GetInt64());
    }
}

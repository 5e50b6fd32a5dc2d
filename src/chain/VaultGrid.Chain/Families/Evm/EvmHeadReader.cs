using System.Globalization;
using VaultGrid.Chain.Evm;

namespace VaultGrid.Chain;

/// <summary>Reads the head of an EVM node. A node within <paramref name="maxLag"/> blocks of its goal isn't syncing.</summary>
internal sealed class EvmHeadReader(ulong maxLag) : IHeadReader
{
    private const string Syncing = "it is syncing";

    public async Task<string?> SyncProgressAsync(RpcNode node)
    {
        var progress = await node.CallAsync("eth_syncing");
        if (progress.ValueKind == JsonValueKind.True)
            return Syncing;
        if (progress.ValueKind != JsonValueKind.Object)
            return null;

        // Arbitrum counts messages, and only while it is behind. Other shapes say nothing that can be relied on.
        if (progress.Member("highestBlock") is not { } highest)
            return progress.Member("msgCount") is null ? null : Syncing;
        if (!TryCount(highest, out var goal))
            return null;

        // Not currentBlock: in a snap sync it runs ahead of the state. And geth reports progress at the head too, while it builds indexes.
        var height = await HeightAsync(node);
        return goal > height + maxLag ? $"{Syncing}, at block {height} of {goal}" : null;
    }

    public async Task<ulong> HeightAsync(RpcNode node) => (await node.CallAsync("eth_blockNumber")).Count();

    public async Task<DateTimeOffset> BlockTimeAsync(RpcNode node) =>
        DateTimeOffset.FromUnixTimeSeconds((long)(await node.CallAsync("eth_getBlockByNumber", "latest", false)).Count("timestamp"));

    // Not all nodes write this number as a quantity.
    private static bool TryCount(JsonElement number, out ulong count)
    {
        var text = number.ToString();
        return text.StartsWith("0x", StringComparison.Ordinal)
            ? ulong.TryParse(text.AsSpan(2), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out count)
            : ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out count);
    }
}

namespace VaultGrid.Chain.Evm;

// Events, page by page.
public sealed partial class EvmChain
{
    // How many blocks the nodes are thought to search at once. Only a hint, so callers may race for it.
    private ulong _logRange;

    /// <summary>
    /// The first page of events in the blocks from <paramref name="from"/> to <paramref name="to"/>, or to the newest. Pages shrink to what
    /// the nodes allow. Events above <see cref="FinalHeightAsync"/> may be undone.
    /// </summary>
    public async Task<Outcome<LogPage>> LogsAsync(LogFilter filter, ulong from, ulong to, CancellationToken cancellationToken = default)
    {
        if (!(await HeightAsync(cancellationToken)).Is(out var height, out var refusal))
            return refusal;
        var last = Math.Min(to, height);
        if (from > last)
            return new LogPage([], from - 1);
        if (filter.Contracts.Count == 0)
            return new LogPage([], last);

        // Each provider has its own limits and its own words for them, so any error halves the page.
        for (var blocks = Math.Min(_logRange, last - from + 1); ; blocks /= 2)
        {
            var (through, isRefused) = (from + blocks - 1, false);
            if ((await _nodes.AgreeAsync(SearchAsync, logs => logs, cancellationToken)).Is(out var found, out refusal))
            {
                if (through < last)
                    _logRange = Math.Min(blocks + (blocks / 4) + 1, (ulong)Settings.LogRange);
                return new LogPage(found, through);
            }

            if (!isRefused || blocks == 1)
                return refusal;

            async Task<ValueList<EventLog>> SearchAsync(RpcNode node)
            {
                try
                {
                    return await LogsOfAsync(node, filter, from, through);
                }
                catch (NodeException failure) when (failure.Code == RefusalCode.ChainRefused)
                {
                    isRefused = true;
                    throw;
                }
            }
        }
    }

    private static async Task<ValueList<EventLog>> LogsOfAsync(RpcNode node, LogFilter filter, ulong from, ulong through)
    {
        // A node that lags says that there are no events in blocks that it hasn't seen.
        if (await HeightOfAsync(node, BlockTag.Latest) < through)
            throw new NodeException(RefusalCode.ChainUnavailable, $"it doesn't have block {through} yet");
        var logs = (await node.CallAsync("eth_getLogs", filter.ToJson(from, through)))
            .EnumerateArray()
            .Where(log => log.Member("removed")?.GetBoolean() != true);
        return new(logs.Select(EventLog.Of).OrderBy(log => (log.BlockNumber, log.Index)));
    }
}

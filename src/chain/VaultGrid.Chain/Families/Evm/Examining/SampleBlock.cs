namespace VaultGrid.Chain.Evm;

/// <summary>A block against which a node's other answers are tested.</summary>
/// <param name="Number">Its height.</param>
/// <param name="Hash">Its hash.</param>
/// <param name="ParentHash">That of the block before it.</param>
/// <param name="Spends">A few transactions that cost their senders coin, each of another sender.</param>
internal sealed record SampleBlock(ulong Number, Hash256 Hash, Hash256 ParentHash, IReadOnlyList<SampleSpend> Spends)
{
    public const int MaxSearched = 16;

    private const int MaxSpends = 3;

    // With later types, the chain itself or a sponsor may pay.
    private const ulong LastPlainType = 2;

    /// <summary>The first of these blocks that has a spend, or else the first.</summary>
    public static async Task<SampleBlock> FindAsync(RpcNode node, IEnumerable<ulong> numbers, CancellationToken end)
    {
        SampleBlock? first = null;
        foreach (var number in numbers.Take(MaxSearched))
        {
            end.ThrowIfCancellationRequested();
            try
            {
                using var whole = await EvmChain.WholeBlockAsync(node, number);
                var block = Of(whole.RootElement);
                if (block.Spends.Count > 0)
                    return block;
                first ??= block;
            }
            catch (NodeException failure) when (first is not null && !failure.IsLimited)
            {
                // It has shown that it gives blocks. Behind a gateway it may lack the newest, and after a snapshot the older ones.
                break;
            }
        }

        return first ?? throw ProbeException.Lacks("block");
    }

    public static ProbeException NothingToCompare() => new(ProbeResult.Answers, "no transaction was found to test the answer with");

    private static SampleBlock Of(JsonElement block)
    {
        var spends = block
            .GetProperty("transactions")
            .EnumerateArray()
            .Where(CostsItsSender)
            .Select(one => new SampleSpend(one.Hash("hash"), one.Address("from"), one.Count("nonce")))
            .DistinctBy(spend => spend.Sender);
        return new(block.Count("number"), block.Hash("hash"), block.Hash("parentHash"), [.. spends.TakeLast(MaxSpends)]);
    }

    private static bool CostsItsSender(JsonElement transaction) =>
        (transaction.Member("type")?.Count() ?? 0) <= LastPlainType && transaction.Member("gasPrice")?.Number() is not { IsZero: true };
}

internal sealed record SampleSpend(Hash256 Transaction, EthereumAddress Sender, ulong Nonce);

namespace VaultGrid.Chain.Evm;

/// <summary>Asks one node for a part of a block, such as its receipts. What the node fails to give spoils nothing else.</summary>
internal abstract class PartReader
{
    private const int AtOnce = 8;

    /// <summary>Why something is missing, where the node has said so.</summary>
    public NodeException? Failure { get; protected set; }

    /// <summary>Null where the call fails.</summary>
    /// <exception cref="NodeException">The node limits its calls: it has the answer, and must get no more of them.</exception>
    protected async Task<T?> TryAsync<T>(Task<T?> call)
        where T : class
    {
        try
        {
            return await call;
        }
        catch (NodeException failure) when (!failure.IsLimited)
        {
            Failure = failure;
            return null;
        }
        catch (Exception failure) when (NodeJson.IsMisshapen(failure) && failure is not ObjectDisposedException)
        {
            return null;
        }
    }

    /// <summary>Asks for each transaction by itself, until several in a row fail: a node that lags or has pruned has none.</summary>
    protected async Task<List<(Hash256 Transaction, T Part)>> EachAsync<T>(List<Hash256> transactions, Func<string, Task<T?>> call)
        where T : class
    {
        var parts = new List<(Hash256, T)>();
        foreach (var some in transactions.Chunk(AtOnce))
        {
            var answers = await Task.WhenAll(some.Select(hash => TryAsync(call(hash.ToString()))));
            if (Array.TrueForAll(answers, answer => answer is null))
                break;
            parts.AddRange(some.Zip(answers).Where(pair => pair.Second is not null).Select(pair => (pair.First, pair.Second!)));
        }

        return parts;
    }
}

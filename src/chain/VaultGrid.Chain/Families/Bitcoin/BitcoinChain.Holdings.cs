using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

// What an account holds, by the nodes' set of unspent outputs.
public sealed partial class BitcoinChain
{
    // A node takes a request of at most 32 MiB.
    private const int ScriptsInScan = 250_000;

    /// <summary>
    /// What an account holds after the nodes' newest block, by <c>scantxoutset</c>. That needs no wallet and no old blocks. On the main
    /// network it takes minutes for each 250,000 scripts. If a block arrives between two scans, the answer is <c>chain.disputed</c>.
    /// </summary>
    /// <param name="account">The account. The first <see cref="ChainSettings.Addresses"/> of both its branches are searched.</param>
    /// <param name="others">The scripts of its other addresses.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<BitcoinHoldings>> HoldingsAsync(
        BitcoinAccount account,
        IAsyncEnumerable<LockingScript> others,
        CancellationToken cancellationToken = default
    )
    {
        if (!Watched(account).Is(out var watched, out var refusal))
            return refusal;
        var scripts = watched
            .Scripts.First(Settings.Addresses)
            .Select(script => script.ToHex())
            .ToAsyncEnumerable()
            .Concat(others.Select(script => Convert.ToHexStringLower(script.Bytes.Span)));

        BitcoinHoldings? sum = null;
        await foreach (var some in scripts.Chunk(ScriptsInScan).WithCancellation(cancellationToken))
        {
            if (!(await _nodes.AgreeAsync(node => ScanAsync(node, some), found => found, cancellationToken)).Is(out var part, out refusal))
                return refusal;
            if (sum is not null && sum.BlockHash != part.BlockHash)
                return new Refusal(RefusalCode.ChainDisputed, "a block arrived between two scans of the unspent outputs");
            sum = part with { Amount = part.Amount + (sum?.Amount ?? 0) };
        }

        return sum!;
    }

    private static async Task<BitcoinHoldings> ScanAsync(RpcNode node, string[] scripts)
    {
        var scan = await UnspentScan.RunAsync(node, scripts);
        return new(scan.GetProperty("total_amount").Satoshi(), scan.GetProperty("height").GetUInt64(), scan.Id("bestblock").ToString());
    }
}

namespace VaultGrid.Dpk;

/// <summary>Waiting for transactions. No chain needs a <c>finalized</c> block for it.</summary>
internal static class Waiting
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(10),
        LongestPause = TimeSpan.FromSeconds(2),
        ReceiptTimeout = TimeSpan.FromSeconds(30),
        BlockTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Growing pauses between polls, until they add up to a timeout.</summary>
    public static IEnumerable<TimeSpan> Pauses(TimeSpan timeout)
    {
        for (TimeSpan waited = default, pause = FirstPause; waited < timeout; waited += pause)
        {
            yield return pause;
            pause = pause < LongestPause / 2 ? pause * 2 : LongestPause;
        }
    }

    /// <summary>
    /// Waits until one version of a transaction whose nonce is used has its confirmations, and says whether it succeeded.
    /// </summary>
    public static async Task<Outcome<Done>> ConfirmAsync(
        this EvmChain chain,
        IReadOnlyList<Hash256> versions,
        CancellationToken cancellationToken
    )
    {
        // Nodes index receipts a moment after they count the nonce.
        var (needed, found) = ((ulong)(chain.Settings.Confirmations ?? 1), default(Receipt));
        foreach (var pause in Pauses(ReceiptTimeout))
        {
            if ((found = await ReceiptAsync(chain, versions, cancellationToken)) is not null)
                break;
            await Task.Delay(pause, cancellationToken);
        }

        if (found is null)
            return new Refusal(
                RefusalCode.ChainUnavailable,
                $"the blockchain nodes don't show {versions[^1]}: another transaction may have taken its place; try again"
            );
        if (needed > 1 && !await IsDeepAsync(chain, found, needed, cancellationToken))
            return new Refusal(
                RefusalCode.ChainUnavailable,
                $"transaction {found.Transaction} lacks its {needed} confirmations; try again"
            );
        return found.Succeeded
            ? default(Done)
            : new Refusal(RefusalCode.ChainReverted, $"transaction {found.Transaction} failed in block {found.BlockNumber}");
    }

    private static async Task<Receipt?> ReceiptAsync(EvmChain chain, IReadOnlyList<Hash256> versions, CancellationToken cancellationToken)
    {
        foreach (var version in versions)
        {
            if ((await chain.ReceiptAsync(version, cancellationToken)).Is(out var status, out _) && status.Receipt is { } receipt)
                return receipt;
        }

        return null;
    }

    // False too where a reorganisation has taken the receipt's block.
    private static async Task<bool> IsDeepAsync(EvmChain chain, Receipt receipt, ulong needed, CancellationToken cancellationToken)
    {
        foreach (var pause in Pauses(BlockTimeout * needed))
        {
            if ((await chain.HeightAsync(cancellationToken)).Is(out var height, out _) && height + 1 >= receipt.BlockNumber + needed)
                return (await ReceiptAsync(chain, [receipt.Transaction], cancellationToken))?.BlockHash == receipt.BlockHash;
            await Task.Delay(pause, cancellationToken);
        }

        return false;
    }
}

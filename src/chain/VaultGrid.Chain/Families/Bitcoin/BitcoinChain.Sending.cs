using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

// A signed transaction on its way into a final block.
public sealed partial class BitcoinChain
{
    private const int UsualConfirmations = 6;

    private int FinalDepth => Settings.Confirmations ?? UsualConfirmations;

    /// <summary>
    /// Hands a transaction to all nodes and returns at the first acceptance. Store it before: after a crash, send the same bytes again.
    /// </summary>
    public Task<SendAnswer> SendAsync(BitcoinTransaction signed, CancellationToken cancellationToken = default) =>
        Broadcast.SendAsync(
            _nodes,
            "sendrawtransaction",
            Convert.ToHexStringLower(signed.ToBytes()),
            signed.Id.ToString(),
            MempoolWordings.Classify,
            cancellationToken,
            MempoolWordings.DependsOnPool
        );

    /// <summary>Where a transaction from or to an account stands now: as far as a quorum sees it, in the same block.</summary>
    public async Task<Outcome<BitcoinStatus>> StatusAsync(
        BitcoinAccount account,
        TransactionId id,
        CancellationToken cancellationToken = default
    )
    {
        if (
            !Watched(account).Is(out var watched, out var refusal)
            || !(await _nodes.GatherAsync(node => StatusOfAsync(node, watched, id), cancellationToken)).Is(out var poll, out refusal)
        )
            return refusal;
        var agreed = poll
            .Values.GroupBy(Place)
            .SelectMany(same => same.OrderByDescending(status => (status.Stage, status.Confirmations)).Skip(_nodes.Quorum - 1));
        return agreed.FirstOrDefault() is { } reached ? reached : poll.Failure(Place);

        // Only blocks can be disputed. A node calls a transaction pending or conflicted only if that has passed its pool.
        static object Place(BitcoinStatus status) => (status.BlockHash, status.BlockNumber);
    }

    /// <summary>True where a final block has spent one of a transaction's coins otherwise.</summary>
    public bool IsRuledOut(BitcoinStatus status) =>
        status is { Stage: TransactionStage.Conflicted } && status.Confirmations >= (ulong)FinalDepth;

    /// <summary>
    /// Waits until a transaction has reached a stage or is <see cref="TransactionStage.Conflicted"/>, and reports each change.
    /// <c>chain.unavailable</c> when <paramref name="patience"/> ends first.
    /// </summary>
    public Task<Outcome<BitcoinStatus>> WaitAsync(
        BitcoinAccount account,
        TransactionId id,
        TransactionStage until,
        TimeSpan patience,
        IProgress<BitcoinStatus>? progress = null,
        CancellationToken cancellationToken = default
    ) =>
        _watch.UntilAsync(
            () => StatusAsync(account, id, cancellationToken),
            status => status.Stage,
            until,
            patience,
            progress,
            cancellationToken
        );

    private async Task<BitcoinStatus> StatusOfAsync(RpcNode node, WatchedAccount watched, TransactionId id)
    {
        if (
            await CoreErrors.IfKnownAsync(watched.CallAsync(node, "gettransaction", id.ToString())) is { } known
            && known.GetProperty("confirmations").GetInt64() is not 0 and var depth
        )
        {
            if (depth < 0)
                return new(TransactionStage.Conflicted, (ulong)Math.Abs(depth));
            var stage = depth >= FinalDepth ? TransactionStage.Final : TransactionStage.Included;
            return new(stage, (ulong)depth, known.GetProperty("blockheight").GetUInt64(), known.Id("blockhash").ToString());
        }

        // A wallet remembers transactions that the pool has dropped.
        return new(await node.HasInPoolAsync(id) ? TransactionStage.Pending : TransactionStage.Unknown);
    }
}

using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Follows a chain. It remembers nothing that the store doesn't have, and each change is one commit under the stored version, so a restart
/// or a second activation can repeat work but records nothing twice. <see cref="StepAsync"/> and the commands are called one at a time.
/// <see cref="CatchUpAsync"/> runs beside them on the same scheduler, and they take turns only to commit.
/// </summary>
internal sealed partial class ChainWatcher(
    ChainLink chain,
    IDepositStore store,
    IWalletStore accounts,
    IReconciliationStore reconciliations,
    AccountTokens tokens,
    TimeProvider time,
    ForgottenTransfers? forgotten = null
)
{
    private const int BlocksAtOnce = 8;

    // Further behind than this, it goes to the head first. Full nodes keep the states of 128 blocks.
    private const ulong MostBehind = 32;

    private readonly MovementFinder _finder = new(chain, store, accounts, tokens, forgotten);
    private readonly AddressBooks _books = new(store, reconciliations);
    private readonly DecimalsCheck _decimals = new(chain);
    private readonly DepositScreening _screening = new(store, accounts, tokens, new DepositSenders(chain));
    private bool _isAtHead;

    /// <summary>The height of the nodes' newest block at the last step.</summary>
    public ulong? Head { get; private set; }

    /// <summary>When a step last left no block of the chain unread or unsettled.</summary>
    public DateTimeOffset CaughtUp { get; private set; } = time.GetUtcNow();

    /// <summary>Hears of each change that is committed.</summary>
    public Action<WatchChange>? OnCommitted { get; init; }

    private MovementBook Book => field ??= new(chain.Id, store, _decimals, new AddressClaims(chain.Id, store, accounts), _screening);

    /// <summary>Reads a few of the newest blocks, and settles what is final. True where there is more to do at once.</summary>
    public async Task<Outcome<bool>> StepAsync(CancellationToken cancellationToken)
    {
        var step = await LoadAsync(cancellationToken) && _state.Alarm is null ? await AdvanceAsync(cancellationToken) : false;
        _isAtHead = step.Refusal is null && _state is { Alarm: null } && _state.Tip.Number == Head;
        return step;
    }

    private async Task<Outcome<bool>> AdvanceAsync(CancellationToken cancellationToken)
    {
        if (!(await HeadAsync()).Is(out var head, out var refusal))
            return refusal;
        var tip = _state.Tip;
        BeginStep(head.Block.Number);
        var unread = await EndRescansAsync() ?? await FollowAsync(head.Block, cancellationToken);
        if (_state.Alarm is not null)
            return false;
        if (await ReviewHoldsAsync(cancellationToken) is { } overtaken)
            return overtaken;

        // The blocks before one that can't be read become final all the same.
        if (!(await SettleAsync(cancellationToken)).Is(out var isUnsettled, out refusal))
            return unread ?? refusal;
        if (unread is not null)
            return unread;
        if (_state.Tip == head.Block && !isUnsettled && !Gaps.Any())
            CaughtUp = time.GetUtcNow();
        return isUnsettled || (_state.Tip != tip && _state.Tip.Number < Head);
    }

    private void BeginStep(ulong head)
    {
        Head = head;
        _decimals.BeginStep();
        _screening.BeginStep();
    }

    private async Task<Refusal?> FollowAsync(ChainBlock head, CancellationToken cancellationToken)
    {
        if (head == _state.Tip)
            return null;
        if (head.Number <= _state.Tip.Number)
        {
            // Nodes whose head lies in a gap, or below it, may only lag.
            var kept = await store.FindBlockAsync(chain.Id, head.Number, cancellationToken);
            return kept == head.Hash || (kept is null && Gaps.Any(gap => gap.Has(head.Number)))
                ? new Refusal(
                    RefusalCode.ChainUnavailable,
                    $"the blockchain nodes' chain ends at block {head.Number}, below blocks that were read"
                )
                : await ReorganiseAsync(head.Number, cancellationToken);
        }

        if (head.Number - _state.Tip.Number > MostBehind && await MaySkipAsync(cancellationToken))
            return await SkipAsync(head.Number - 1, "they were passed over to reach the head", cancellationToken);
        return await ReadOnAsync(head.Number, cancellationToken);
    }

    private async Task<Refusal?> ReadOnAsync(ulong head, CancellationToken cancellationToken)
    {
        var reads = await ReadAsync(Ascending(_state.Tip.Number + 1, head), isThorough: false, cancellationToken);
        foreach (var (number, read) in reads)
        {
            // A block that the nodes dispute or refuse keeps no later one waiting.
            if (!read.Is(out var block, out var refusal))
            {
                var isOwnFault =
                    refusal.Code != RefusalCode.ChainUnavailable
                    && reads.Exists(later => later.Number > number && later.Read.Refusal is null);
                return isOwnFault && await MaySkipAsync(cancellationToken)
                    ? await SkipAsync(number, refusal.Detail, cancellationToken)
                    : refusal;
            }

            if (block.ParentHash != _state.Tip.Hash)
                return await ReorganiseAsync(head, cancellationToken);
            if (await RecordAsync(block, Visit() with { IsAtHead = true }, cancellationToken) is { } unrecorded)
                return unrecorded;
            NoteBlockTime(block.Time);
        }

        return null;
    }

    // After a final block was lost, its deposits must be found again before their deadline.
    private async Task<bool> MaySkipAsync(CancellationToken cancellationToken) =>
        !chain.IsReadInOrder && await store.FindDeadlineAsync(chain.Id, cancellationToken) == 0;

    // The new tip's hash is kept, so the gap can be read back from it, each block by the parent hash of the one before.
    private async Task<Refusal?> SkipAsync(ulong through, string why, CancellationToken cancellationToken)
    {
        if (!(await chain.BlockHashAsync(through)).Is(out var hash, out var refusal))
            return refusal;
        if (!(await chain.BlockHashAsync(_state.Tip.Number)).Is(out var own, out refusal))
            return refusal;
        if (own != _state.Tip.Hash)
            return await ReorganiseAsync(Head!.Value, cancellationToken);
        return await ChangeAsync(change =>
        {
            change.List(_state.Unread.With(new(_state.Tip.Number + 1, through, UnreadCause.Blocks, why)));
            change.State = change.State with { Tip = new(through, hash) };
        });
    }

    private static IEnumerable<ulong> Ascending(ulong from, ulong through) =>
        Enumerable.Range(0, (int)Math.Min(through - from + 1, BlocksAtOnce)).Select(offset => from + (ulong)offset);

    private async Task<List<(ulong Number, Outcome<BlockActivity> Read)>> ReadAsync(
        IEnumerable<ulong> numbers,
        bool isThorough,
        CancellationToken cancellationToken
    ) =>
        [.. await Task.WhenAll(numbers.Select(async number => (number, await chain.ActivityAsync(number, isThorough, cancellationToken))))];
}

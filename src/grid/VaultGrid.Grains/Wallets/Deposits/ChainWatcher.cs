using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Follows a chain block by block. It remembers nothing that the store doesn't have, and each step is one commit under the stored version,
/// so a restart or a second activation can repeat work but records nothing twice. Its methods are called one at a time.
/// </summary>
internal sealed partial class ChainWatcher(
    ChainLink chain,
    IDepositStore store,
    IWalletStore accounts,
    AccountTokens tokens,
    TimeProvider time
)
{
    private const string DeepReorganisation = "deep-reorganisation";

    private readonly BlockReader _reader = new(chain);
    private readonly UnexplainedCoin _unexplained = new(chain, store);
    private readonly MovementFinder _finder = new(chain, store, accounts, tokens);
    private readonly DecimalsCheck _decimals = new(chain);
    private ChainWatchState _state = null!;

    /// <summary>The height of the nodes' newest block at the last step.</summary>
    public ulong? Head { get; private set; }

    /// <summary>When a step last left nothing of the chain unread or unsettled.</summary>
    public DateTimeOffset CaughtUp { get; private set; } = time.GetUtcNow();

    private MovementBook Book => field ??= new(chain.Id, store, _decimals, new AddressClaims(chain.Id, store, accounts));

    /// <summary>Reads a few blocks, settles what is final, and goes on with a rescan. True where there is more to do at once.</summary>
    public async Task<Outcome<bool>> StepAsync(CancellationToken cancellationToken)
    {
        if (!await LoadAsync(cancellationToken) || _state.Alarm is not null)
            return false;
        if (!(await chain.Watch.HeadAsync()).Is(out var head, out var refusal))
            return refusal;
        var version = _state.Version;
        Head = head.Block.Number;
        _decimals.BeginStep();
        var unread = await FollowAsync(head.Block, cancellationToken);
        if (_state.Alarm is not null)
            return false;
        if (await ReviewHoldsAsync(cancellationToken) is { } overtaken)
            return overtaken;

        // The blocks before one that can't be read become final all the same.
        if (!(await SettleAsync(cancellationToken)).Is(out var isUnsettled, out refusal))
            return unread ?? refusal;
        if (unread is not null)
            return unread;
        if (_state.Tip == head.Block && !isUnsettled)
            CaughtUp = time.GetUtcNow();
        if (await RescanAsync(cancellationToken) is { } unscanned)
            return unscanned;
        return _state.Version != version && (_state.Tip.Number < Head || isUnsettled || _state.Rescan is not null);
    }

    private async Task<bool> LoadAsync(CancellationToken cancellationToken)
    {
        if (await store.FindWatchAsync(chain.Id, cancellationToken) is not { } stored)
            return false;
        _state = stored;
        return true;
    }

    private async Task<Refusal?> FollowAsync(ChainBlock head, CancellationToken cancellationToken)
    {
        if (head == _state.Tip)
            return null;
        if (head.Number <= _state.Tip.Number)
        {
            return await store.FindBlockAsync(chain.Id, head.Number, cancellationToken) == head.Hash
                ? new Refusal(
                    RefusalCode.ChainUnavailable,
                    $"the blockchain nodes' chain ends at block {head.Number}, below blocks that were read"
                )
                : await ReorganiseAsync(head.Number, cancellationToken);
        }

        foreach (var read in await _reader.NextAsync(_state.Tip.Number + 1, head.Number, head.Number, cancellationToken))
        {
            if (!read.Is(out var block, out var refusal))
                return refusal;
            if (block.ParentHash != _state.Tip.Hash)
                return await ReorganiseAsync(head.Number, cancellationToken);
            if (!(await _unexplained.CompleteAsync(block, cancellationToken)).Is(out block, out refusal))
                return refusal;
            var change = Begin(_state with { Tip = new(block.Number, block.Hash) });
            if (block.LacksTraces)
                change.LackTraces(block.Number, chain.WantsTraces);
            if (await RecordAsync(change, block, rescan: null, cancellationToken) is { } unrecorded)
                return unrecorded;
        }

        return null;
    }

    private async Task<Refusal?> ReorganiseAsync(ulong head, CancellationToken cancellationToken)
    {
        var top = Math.Min(head, _state.Tip.Number);
        if (!(await FindForkAsync(top, cancellationToken)).Is(out var fork, out var refusal))
            return refusal;

        // The nodes have changed their mind between two questions.
        if (fork.Number == top)
            return null;
        if (fork.Number >= _state.Final)
            return await CommitAsync(await UndoAsync(fork, head, cancellationToken));

        var alarm = $"the chain has lost the blocks from {fork.Number + 1} on, and those through {_state.Final} were final";
        var change = Begin(_state with { Alarm = alarm });
        change.Raise(DeepReorganisation, alarm);
        return await CommitAsync(change);
    }

    // The newest block that was read and that the nodes still have, by bisection. Below the kept hashes, the nodes are believed.
    private async Task<Outcome<ChainBlock>> FindForkAsync(ulong top, CancellationToken cancellationToken)
    {
        var (low, high) = (0ul, top);
        while (low < high)
        {
            var middle = high - ((high - low) / 2);
            var kept = await store.FindBlockAsync(chain.Id, middle, cancellationToken);
            var now = kept;
            if (kept is not null && !(await chain.BlockHashAsync(middle)).Is(out now, out var refusal))
                return refusal;
            (low, high) = now == kept ? (middle, high) : (low, middle - 1);
        }

        return await store.FindBlockAsync(chain.Id, low, cancellationToken) is { } same
            ? new ChainBlock(low, same)
            : (await chain.BlockHashAsync(low)).Then<ChainBlock>(hash => new ChainBlock(low, hash));
    }

    private async Task<WatchChange> UndoAsync(ChainBlock fork, ulong head, CancellationToken cancellationToken)
    {
        var change = Begin(_state with { Tip = fork, Final = Math.Min(_state.Final, fork.Number) });
        await Book.UndoAsync(change, fork.Number, deadline: head, cancellationToken);
        return change;
    }

    private async Task<Outcome<bool>> SettleAsync(CancellationToken cancellationToken)
    {
        if (!(await chain.Watch.FinalHeightAsync()).Is(out var named, out var refusal))
            return refusal;
        var final = Math.Max(_state.Final, Math.Min(named, _state.Tip.Number));
        if (final > _state.Final)
        {
            // A height alone may be that of another branch than the one that was read.
            if (!(await chain.BlockHashAsync(final)).Is(out var hash, out refusal))
                return refusal;
            if (hash != await store.FindBlockAsync(chain.Id, final, cancellationToken))
                return false;
        }

        var change = Begin(_state with { Final = final });
        var isUnsettled = await Book.SettleAsync(change, cancellationToken);
        if (final == _state.Final && change.Movements.Count == 0)
            return false;
        return await CommitAsync(change) is { } overtaken ? overtaken : isUnsettled;
    }

    // A rescan runs up to the tip, however far that has moved: a coin that it finds may be spent in any later block.
    private async Task<Refusal?> RescanAsync(CancellationToken cancellationToken)
    {
        if (_state.Rescan is not { } rescan)
            return null;
        if (rescan.Next > _state.Tip.Number)
            return await CommitAsync(Begin(_state with { Rescan = null }));

        foreach (var read in await _reader.NextAsync(rescan.Next, _state.Tip.Number, Head!.Value, cancellationToken))
        {
            if (!read.Is(out var block, out var refusal))
                return await SkipPrunedAsync(refusal, cancellationToken);
            if (await store.FindBlockAsync(chain.Id, block.Number, cancellationToken) is { } kept && kept != block.Hash)
                return null;
            if (!(await _unexplained.CompleteAsync(block, cancellationToken)).Is(out block, out refusal))
                return refusal;
            var change = Begin(_state with { Rescan = block.Number < _state.Tip.Number ? rescan with { Next = block.Number + 1 } : null });
            if (!block.LacksTraces)
                change.GainTraces(block.Number);
            else if (block.Number < rescan.FirstBlock)
                change.LackTraces(block.Number, chain.WantsTraces);
            if (await RecordAsync(change, block, rescan, cancellationToken) is { } unrecorded)
                return unrecorded;
        }

        return null;
    }

    private async Task<Refusal?> RecordAsync(WatchChange change, BlockActivity block, Rescan? rescan, CancellationToken cancellationToken)
    {
        if (!(await _finder.FindAsync(block, rescan, cancellationToken)).Is(out var found, out var refusal))
            return refusal;
        await Book.EnterAsync(change, block, found, cancellationToken);
        return await CommitAsync(change);
    }

    private WatchChange Begin(ChainWatchState next) => new(next, time.GetUtcNow());

    private async Task<Refusal?> CommitAsync(WatchChange change)
    {
        if (!await store.CommitAsync(change))
            return new Refusal(RefusalCode.GridUnavailable, "another silo has just moved this chain's watcher on; try again");
        _state = change.State;
        return null;
    }
}

using System.Runtime.CompilerServices;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Takes a reconciliation one step further. It first reads the chain's balances. It compares them with the books once their block is
/// final, and the watcher and the payments have got that far.
/// </summary>
internal sealed class Reconciler(
    WalletAccount account,
    ChainLink chain,
    IReconciliationStore store,
    IDepositStore deposits,
    AccountTokens tokens,
    TimeProvider time
)
{
    private const int AddressPage = 1000;

    /// <summary>The first block whose movements the watcher has recorded for the account.</summary>
    public async Task<Outcome<ulong>> FirstBlockAsync(CancellationToken cancellationToken) =>
        await deposits.FindAddressAsync(account.Chain, account.Address, account.Name, cancellationToken) is { } watched
            ? watched.FirstBlock
            : new Refusal(
                RefusalCode.WalletConflict,
                $"the deposits of '{account.Name}' aren't recorded, so its books can't balance: run 'vaultgrid wallet watch {account.Name}' first"
            );

    /// <summary>The same reconciliation after one more step. It has finished, or says what it waits for.</summary>
    public async Task<Outcome<Reconciliation>> AdvanceAsync(Reconciliation current, CancellationToken cancellationToken)
    {
        if (!(await FirstBlockAsync(cancellationToken)).Is(out var first, out var refusal))
            return refusal;
        var watch = await deposits.FindWatchAsync(account.Chain, cancellationToken);
        if (watch is not { Alarm: null })
            return current with { Detail = watch?.Alarm is null ? "waits for the chain's watcher" : "waits until the watcher is resumed" };
        if (watch.Unread.Find(entry => entry.IsAwaited() && !(entry.From > current.Holdings?.Block.Number)) is { } awaited)
            return current with { Detail = $"waits until the watcher has read {awaited.Blocks()}" };
        if (current.Holdings?.Block.Number > watch.Final)
            return current with { Detail = $"waits until block {current.Holdings.Block.Number} is final" };

        if (!(await PreviousAsync(current.Number, cancellationToken)).Is(out var previous, out refusal))
            return refusal;
        var from = previous is [var last] ? last.Holdings!.Block.Number + 1 : first;

        // A rescan that is still in earlier periods may take days.
        if (watch.RescanOf(account.Name)?.Next >= from)
            return current with { Detail = "waits for the account's rescan" };
        var carried = previous.SelectMany(one => one.Assets).ToList();
        if (current.Holdings is not { } holdings)
        {
            return (await CountAsync(from, watch, previous.SingleOrDefault(), cancellationToken)).Then<Reconciliation>(counted =>
                current with
                {
                    Holdings = counted,
                    Detail = $"waits until block {counted.Block.Number} is final",
                }
            );
        }

        if (!(await IsOnChainAsync(holdings.Block)).Is(out var isKept, out refusal))
            return refusal;
        if (!isKept || holdings.Block.Number + 1 < from)
            return current with { Holdings = null, Detail = "the chain has replaced the block of its balances; reads them again" };

        var through = holdings.Block.Number;
        var books = new PeriodBooks(
            account,
            await store.ListPaymentsAsync(account.Name, from, through, cancellationToken),
            await deposits.ListMovementsAsync(account.Name, from, through, cancellationToken),
            through
        );
        if (books.Unsettled is { } payment)
            return current with { Detail = $"waits until the wallet has recorded the end of payment {payment.Id}" };
        var uncleared = await UnclearedAsync(through, cancellationToken);
        ImmutableArray<AssetAccounting> assets =
        [
            .. holdings.Assets.Select(held =>
                WithHeld(
                    books.Close(held, OpeningOf(held.Asset, carried), SurplusOf(held.Asset, holdings)),
                    uncleared[held.Asset.Contract].Total()
                )
            ),
        ];
        var robbed = assets
            .Where(figures => !figures.Shortfall.IsZero)
            .SelectMany(figures => books.SpentOutside(figures.Asset).Take(AddressSurvey.MostNamed));
        return current with
        {
            Finished = time.GetUtcNow(),
            Detail = null,
            FromBlock = from,
            Holdings = holdings with { Differences = (holdings.Differences ?? []).AddRange(robbed) is [_, ..] named ? named : null },
            Assets = assets,
        };
    }

    // By contract. The sums have no blocks, so this reads the deposits themselves.
    private async Task<ILookup<string?, UInt256>> UnclearedAsync(ulong through, CancellationToken cancellationToken)
    {
        var held = new List<Movement>();
        foreach (var state in new[] { ScreeningState.Waiting, ScreeningState.Blocked, ScreeningState.Frozen })
            held.AddRange(await deposits.ListScreenedAsync(account.Name, state, null, long.MaxValue, int.MaxValue, cancellationToken));
        return held.Where(deposit => deposit.Block.Number <= through && !FrozenFunds.IsSweptOutOfAccount(account, deposit))
            .ToLookup(deposit => deposit.Asset.Contract, deposit => deposit.Amount);
    }

    // A deposit may have been paid out before it was frozen.
    private static AssetAccounting WithHeld(AssetAccounting figures, UInt256 uncleared)
    {
        var held = uncleared < figures.Closing ? uncleared : figures.Closing;
        return held.IsZero ? figures : figures with { Held = held };
    }

    private static UInt256? OpeningOf(AssetUnit asset, List<AssetAccounting> carried) =>
        carried.Find(before => before.Asset.Contract == asset.Contract)?.Closing;

    private static UInt256 SurplusOf(AssetUnit asset, ChainHoldings holdings) =>
        (holdings.Differences ?? []).Where(named => named.Contract == asset.Contract).Select(named => named.Surplus).Total();

    // The newest one whose block the chain still has, or none. After a reorganisation below 'final', the period begins earlier.
    private async Task<Outcome<Reconciliation[]>> PreviousAsync(long below, CancellationToken cancellationToken)
    {
        while (await store.ListAsync(account.Name, below, 1, cancellationToken) is [var earlier])
        {
            if (!(await IsOnChainAsync(earlier.Holdings!.Block)).Is(out var isKept, out var refusal))
                return refusal;
            if (isKept)
                return new[] { earlier };
            below = earlier.Number;
        }

        return Array.Empty<Reconciliation>();
    }

    private async Task<Outcome<bool>> IsOnChainAsync(ChainBlock block) =>
        (await chain.BlockHashAsync(block.Number)).Then<bool>(hash => hash == block.Hash);

    private async Task<Outcome<ChainHoldings>> CountAsync(
        ulong from,
        ChainWatchState watch,
        Reconciliation? previous,
        CancellationToken cancellationToken
    )
    {
        if (!(await tokens.OfAsync(account.Name, cancellationToken)).Is(out var known, out var refusal))
            return refusal;

        // A token stays in the books when the key's rules drop it.
        var assets = known
            .All.Select(known.UnitOf)
            .Concat((previous?.Assets ?? []).Select(before => before.Asset))
            .DistinctBy(asset => asset.Contract);
        ulong[] blocks = watch.Final + 1 >= from ? [watch.Final, watch.Tip.Number] : [watch.Tip.Number];
        var counted = await chain.HoldingsAsync(account, AddressesAsync(cancellationToken), [.. assets], blocks, cancellationToken);
        return counted.Is(out var holdings, out _) && chain.BalanceHistory is { } history
            ? await new AddressSurvey(account, history, deposits, holdings).RunAsync(previous?.Holdings, watch, cancellationToken)
            : counted;
    }

    private async IAsyncEnumerable<string> AddressesAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        for (
            var after = "";
            await deposits.ListAddressesAsync(account.Name, after, AddressPage, cancellationToken) is [.., var last] page;

        )
        {
            foreach (var watched in page)
                yield return watched.Address;
            after = last.Reference!;
        }
    }
}

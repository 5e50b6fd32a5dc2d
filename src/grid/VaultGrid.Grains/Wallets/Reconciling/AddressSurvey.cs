using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Finds the addresses whose balances differ from their recorded movements, right after the sums were read and while the nodes have that
/// state. Deposit addresses are looked at once, and then where their sum differs. What the nodes fail to tell stays unnamed.
/// </summary>
internal sealed class AddressSurvey(WalletAccount account, IBalanceHistory history, IDepositStore store, ChainHoldings holdings)
{
    /// <summary>For each asset. A token that rebases differs everywhere.</summary>
    public const int MostNamed = 100;

    private const int Page = 1000;

    private readonly List<AddressDifference> _named = [];

    private ulong Block => holdings.Block.Number;

    /// <summary>The holdings with those of the account's own address, and with the addresses that differ.</summary>
    /// <param name="before">The holdings of the period before, if there is one.</param>
    /// <param name="watch">What the chain's watcher has still to read.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<ChainHoldings> RunAsync(ChainHoldings? before, ChainWatchState watch, CancellationToken cancellationToken)
    {
        var period = before is null ? [] : await store.ListMovementsAsync(account.Name, before.Block.Number + 1, Block, cancellationToken);
        var overcredited = before?.Overcredited is null ? default(int?) : 0;
        var owned = new List<AssetHolding>();
        foreach (var (asset, total, _) in holdings.Assets.Where(held => held.Problem is null))
        {
            if (!(await SumAsync([account.Address], asset, cancellationToken)).Is(out var own, out _))
                continue;
            owned.Add(new(asset, own, Problem: null));
            var moved = period.Where(one => one.IsOnChain() && one.Asset.Contract == asset.Contract).ToLookup(one => one.Reference is null);
            var (opening, ownOpening) = (AmountOf(before?.Assets, asset), AmountOf(before?.Own, asset));
            if (ownOpening is { } known)
                Compare(account.Address, reference: null, asset, Tally.Of(moved[true]).With(known), own);

            // Without a sum to compare they are looked at in any case, except for a token that was just added and has no books yet.
            var differs = (opening, ownOpening) switch
            {
                ({ } all, { } its) => !Tally.Of(moved[false]).With(all.Minus(its)).Explains(total.Minus(own)),
                ({ } all, null) => !Tally.Of(moved.SelectMany(some => some)).With(all).Explains(total),
                _ => asset.Contract is null || before?.Assets.Any(held => held.Asset.Contract == asset.Contract) is true,
            };

            // No period's sum shows what 0.4.0 credited too much in the first one, or by a rescan in one that was closed.
            if (asset.Contract is null && overcredited is null && !MayLackSweeps(watch))
                overcredited = await CountOvercreditedAsync(asset, cancellationToken);
            else if (differs || before?.Differences?.Count(named => named.Contract == asset.Contract) >= MostNamed)
                await SearchAsync(asset, cancellationToken);
        }

        return holdings with
        {
            Own = [.. owned],
            Overcredited = overcredited,
            Differences = _named.Count > 0 ? [.. _named] : null,
        };
    }

    private static UInt256? AmountOf(IEnumerable<AssetHolding>? all, AssetUnit asset) =>
        all?.FirstOrDefault(held => held.Asset.Contract == asset.Contract && held.Problem is null)?.Amount;

    // An address whose sweep is still to be read has less than its books, too.
    private bool MayLackSweeps(ChainWatchState watch) =>
        watch.RescanOf(account.Name)?.Next <= Block
        || watch.Unread.Exists(entry =>
            entry.Cause < UnreadCause.Traces && entry.From <= Block && (entry.Account ?? account.Name) == account.Name
        );

    private bool IsFull(AssetUnit asset) => _named.Count(named => named.Contract == asset.Contract) >= MostNamed;

    private void Compare(string address, string? reference, AssetUnit asset, Tally books, UInt256 balance)
    {
        if (!books.Explains(balance))
            _named.Add(new(address, reference, asset.Contract, books.SurplusOf(balance), books.ShortfallOf(balance)) { Balance = balance });
    }

    // A rescan credits by these balances, so two of three readings must agree.
    private Task<Outcome<UInt256>> SumAsync(string[] addresses, AssetUnit asset, CancellationToken cancellationToken) =>
        RepeatedReads.UntilTwoAgreeAsync(
            () => history.SumAsync(addresses, asset, Block, cancellationToken),
            maxReads: 3,
            new Refusal(RefusalCode.ChainDisputed, "the blockchain nodes give another balance each time")
        );

    // Null where the search must be repeated: the nodes have failed, or addresses that have more have filled the list.
    private async Task<int?> CountOvercreditedAsync(AssetUnit coin, CancellationToken cancellationToken)
    {
        if (!await SearchAsync(coin, cancellationToken))
            return null;
        var count = _named.Count(named => named is { Reference: not null, Contract: null, Shortfall.IsZero: false });
        return count == 0 && IsFull(coin) ? null : count;
    }

    // False where the nodes fail.
    private async Task<bool> SearchAsync(AssetUnit asset, CancellationToken cancellationToken)
    {
        var after = "";
        while (!IsFull(asset) && await store.ListAddressesAsync(account.Name, after, Page, cancellationToken) is [.., var last] page)
        {
            var movements = (await store.ListMovementsAtAsync(page.Select(one => one.Address), new(0, Block), cancellationToken))
                .Where(one => one.Account == account.Name && one.Asset.Contract == asset.Contract && one.IsOnChain())
                .ToLookup(one => one.Address);
            foreach (
                var alike in await PartAsync(asset, [.. page.Select(one => (one, Tally.Of(movements[one.Address])))], cancellationToken)
            )
            {
                if (!await HalveAsync(asset, alike, cancellationToken))
                    return false;
            }

            after = last.Reference!;
        }

        return true;
    }

    // Those that seem to have less coin, and then the rest. In one sum, another's surplus could make up for them.
    private async Task<IEnumerable<(WatchedAddress Place, Tally Books)[]>> PartAsync(
        AssetUnit asset,
        (WatchedAddress Place, Tally Books)[] all,
        CancellationToken cancellationToken
    )
    {
        if (asset.Contract is not null || all.Length == 1)
            return [all];
        var asked = await history.BalancesAsync([.. all.Select(one => one.Place.Address)], holdings.Block, cancellationToken);
        if (!asked.Is(out var balances, out _))
            return [all];
        var lacking = all.Where((one, index) => !one.Books.ShortfallOf(balances[index]).IsZero).ToArray();
        return new[] { lacking, [.. all.Except(lacking)] }.Where(some => some.Length > 0);
    }

    // One call tells a sum, so a few that differ among many take few calls. False where the nodes fail.
    private async Task<bool> HalveAsync(AssetUnit asset, (WatchedAddress Place, Tally Books)[] some, CancellationToken cancellationToken)
    {
        if (IsFull(asset))
            return true;
        if (!(await SumAsync([.. some.Select(one => one.Place.Address)], asset, cancellationToken)).Is(out var sum, out _))
            return false;
        if (some is [var (place, books)])
            Compare(place.Address, place.Reference, asset, books, sum);
        return some.Length == 1
            || some.Aggregate(default(Tally), (all, one) => all.Plus(one.Books)).Explains(sum)
            || (
                await HalveAsync(asset, some[..(some.Length / 2)], cancellationToken)
                && await HalveAsync(asset, some[(some.Length / 2)..], cancellationToken)
            );
    }
}

using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>What screening holds at an address, final or not. A Bitcoin account's address stands for all its own.</summary>
/// <param name="Sums">Of all accounts.</param>
/// <param name="Version">Rises whenever a deposit joins or leaves them.</param>
internal sealed record HeldDeposits(IReadOnlyList<HeldSum> Sums, long Version)
{
    public static HeldDeposits None { get; } = new([], 0);

    /// <summary>True where an account watches the address.</summary>
    public bool IsWatched { get; init; }

    /// <summary>The last block that the watcher has read; null where nothing is screened. A later coin may be held too.</summary>
    public ulong? ReadThrough { get; init; }

    /// <summary>The screened account's rescan. A coin from before its watcher may be held once that comes to it.</summary>
    public Rescan? Rescan { get; init; }

    public bool IsEmpty => Sums.Count == 0;

    /// <summary>Bitcoin: how much of its other coins the account must keep, for frozen deposits whose own coins are spent.</summary>
    public UInt256 Mingled => Sums.Where(sum => sum.Kind == HoldKind.Moved).Select(sum => sum.Amount).Total();

    public bool Has(string? contract) => !Of(contract).IsZero;

    /// <summary>How much of one asset must stay, without the deposit that is being returned.</summary>
    public UInt256 Of(string? contract, Movement? returned = null)
    {
        var isMoved = Sums.Where(sum => string.Equals(sum.Asset.Contract, contract, StringComparison.OrdinalIgnoreCase))
            .ToLookup(sum => sum.Kind == HoldKind.Moved);

        // Accounts that watch the same address each have a record of the same deposit.
        var here = isMoved[false]
            .GroupBy(sum => sum.Account, sum => sum.Amount)
            .Select(ofAccount => ofAccount.Total())
            .DefaultIfEmpty()
            .Max();
        var all = isMoved[true].Select(sum => sum.Amount).Total().Plus(here);
        return returned is not null && returned.Asset.Contract == contract ? all.Minus(returned.Amount) : all;
    }
}

internal static class HeldQueries
{
    /// <summary>Reads what is held at an address, for whichever accounts have it or have given it to a customer.</summary>
    public static async Task<HeldDeposits> HeldAtAsync(
        this IDepositStore store,
        string chain,
        string address,
        CancellationToken cancellationToken
    )
    {
        var watchers = (await store.FindAddressesAsync([address], cancellationToken)).Where(one => one.Chain == chain).ToList();

        // Until its sweep has ended, a frozen deposit may be at either end. Read first: a sweep that fails puts it into the sums.
        var leaving = new List<HeldSum>();
        foreach (var issuer in watchers.Where(one => one.Reference is not null))
        {
            leaving.AddRange(
                from deposit in await store.Held.ListInSweepsAsync(issuer.Account, cancellationToken)
                where deposit.Address == address
                select new HeldSum(deposit.Account, deposit.Asset, HoldKind.Frozen, 1, deposit.Amount)
            );
        }

        var owners = watchers.Where(one => one.Reference is null).Select(one => one.Account).ToList();
        var places = await store.Held.SumAsync(chain, [address, .. owners.Select(HeldPlaces.Own)], cancellationToken);
        var trails = await store.Held.TraceAsync(chain, owners.Count > 0 ? null : address, cancellationToken);
        var staying =
            from sum in places.SelectMany(place => place.Sums)
            select trails.FirstOrDefault(trail => trail.Address == address && trail.Replaces(sum))?.Staying ?? sum;

        // What has gone to no account is owed by the deposit's own, as in Bitcoin.
        var payees = trails.SelectMany(trail => trail.Moves).Select(move => move.Payee).OfType<string>();
        var accounts = (await store.FindAddressesAsync(payees, cancellationToken))
            .Where(one => one.Chain == chain && one.Reference is null)
            .ToLookup(one => (string?)one.Address);
        var arrived =
            from trail in trails
            from move in trail.Moves
            where accounts.Contains(move.Payee) ? move.Payee == address : owners.Contains(trail.Staying.Account)
            select new HeldSum(trail.Staying.Account, trail.Staying.Asset, HoldKind.Moved, 1, move.Amount);
        return new HeldDeposits([.. leaving, .. staying, .. arrived], places.Sum(place => place.Version))
        {
            IsWatched = watchers.Count > 0,
        };
    }
}

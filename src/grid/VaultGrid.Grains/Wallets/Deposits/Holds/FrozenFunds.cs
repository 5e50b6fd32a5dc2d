namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Decides where the amount of a frozen deposit lies, and so which address must keep it:
/// <list type="number">
/// <item>At the deposit's address, until the funds move.</item>
/// <item>At the payee of the wallet's sweep that took the deposit, and at both ends while that sweep is unfinished.</item>
/// <item>After any other transfer, wherever the <see cref="FrozenTrail"/> on the chain leads.</item>
/// </list>
/// Funds that can't be followed are owed by the deposit's own account.
/// </summary>
internal static class FrozenFunds
{
    /// <summary>
    /// Notes on a frozen deposit where it was swept to, so that the ledger knows where the funds are even if the database loses the sweep.
    /// </summary>
    public static DepositFreeze WithSweepDestination(this DepositFreeze freeze, Payment transfer) =>
        freeze with
        {
            SweptTo = transfer.To,
            IsSwept = transfer.State == PaymentState.Final,
        };

    /// <summary>
    /// The address or account whose balance must cover a frozen deposit, after a sweep or a Bitcoin payment has spent that deposit.
    /// </summary>
    public static string LocationOfSpentDeposit(Movement deposit) => deposit.Freeze?.SweptTo ?? HeldPlaces.Own(deposit.Account);

    /// <summary>True if a final sweep had taken a frozen deposit to an address outside its account.</summary>
    public static bool IsSweptOutOfAccount(WalletAccount account, Movement deposit) =>
        deposit.Freeze is { IsSwept: true, SweptTo: { } payee } && payee != account.Address;

    /// <summary>
    /// Reads the deposit amounts that compliance screening blocks at an address, for each account that owns the address or gave it to a
    /// customer.
    /// </summary>
    public static async Task<HeldDeposits> HeldAtAddressAsync(
        this IDepositStore store,
        string chain,
        string address,
        CancellationToken cancellationToken
    )
    {
        var watchers = (await store.FindAddressesAsync([address], cancellationToken)).Where(one => one.Chain == chain).ToList();
        var issuers = watchers.Where(one => one.Reference is not null).Select(one => one.Account);
        var owners = watchers.Where(one => one.Reference is null).Select(one => one.Account).ToList();

        // Unfinished sweeps are read before the totals of frozen deposits: if a sweep fails in between, its deposit is back in those
        // totals.
        var leaving = await InUnfinishedSweepsAsync(store, issuers, address, cancellationToken);
        var places = await store.Held.SumAsync(chain, [address, .. owners.Select(HeldPlaces.Own)], cancellationToken);
        var trails = await store.Held.TraceAsync(chain, owners.Count > 0 ? null : address, cancellationToken);
        var staying =
            from sum in places.SelectMany(place => place.Sums)
            select trails.FirstOrDefault(trail => trail.Address == address && trail.Replaces(sum))?.Staying ?? sum;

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

    private static async Task<List<HeldSum>> InUnfinishedSweepsAsync(
        IDepositStore store,
        IEnumerable<string> accounts,
        string address,
        CancellationToken cancellationToken
    )
    {
        var leaving = new List<HeldSum>();
        foreach (var account in accounts)
        {
            leaving.AddRange(
                from deposit in await store.Held.ListInSweepsAsync(account, cancellationToken)
                where deposit.Address == address
                select new HeldSum(deposit.Account, deposit.Asset, HoldKind.Frozen, 1, deposit.Amount)
            );
        }

        return leaving;
    }
}

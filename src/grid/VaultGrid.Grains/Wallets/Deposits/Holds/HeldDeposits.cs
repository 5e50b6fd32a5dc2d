using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The deposits that screening holds at an address, final or not. A Bitcoin account's main address stands for all of the account's
/// addresses.
/// </summary>
/// <param name="Sums">The held amounts, by account, asset and kind of hold.</param>
/// <param name="Version">Rises whenever a deposit joins or leaves the sums.</param>
internal sealed record HeldDeposits(IReadOnlyList<HeldSum> Sums, long Version)
{
    public static HeldDeposits None { get; } = new([], 0);

    /// <summary>True if some account monitors this address for deposits.</summary>
    public bool IsWatched { get; init; }

    /// <summary>
    /// The last block scanned for deposits; null if deposits aren't screened. Coins from later blocks may yet be blocked by screening.
    /// </summary>
    public ulong? ReadThrough { get; init; }

    /// <summary>The account's running rescan of old blocks, which may yet find deposits that screening must block.</summary>
    public Rescan? Rescan { get; init; }

    public bool IsEmpty => Sums.Count == 0;

    /// <summary>Bitcoin: how much of its other coins the account must keep, for frozen deposits whose own coins are spent.</summary>
    public UInt256 Mingled => Sums.Where(sum => sum.Kind == HoldKind.Moved).Select(sum => sum.Amount).Total();

    public bool HoldsAsset(string? contract) => !HeldAmountOf(contract).IsZero;

    /// <summary>
    /// The amount of an asset that screening blocks from being spent, not counting a deposit that is being returned to its sender.
    /// </summary>
    public UInt256 HeldAmountOf(string? contract, Movement? returned = null)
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

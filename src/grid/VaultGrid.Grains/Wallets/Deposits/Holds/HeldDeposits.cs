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

    /// <summary>True where an account watches the address.</summary>
    public bool IsWatched { get; init; }

    /// <summary>The last block that the watcher has read; null where nothing is screened. A later coin may be held too.</summary>
    public ulong? ReadThrough { get; init; }

    /// <summary>The account's running rescan, which may yet find and hold coins that are older than the watcher.</summary>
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

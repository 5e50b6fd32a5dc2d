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

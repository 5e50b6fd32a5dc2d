using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Where a held deposit counts, and how it changes the sums there. Pure.</summary>
public static class HeldPlaces
{
    /// <summary>The name for all of an account's own addresses.</summary>
    public static string Own(string account) => $"own {account}";

    /// <summary>The name for all of an account's deposit addresses. Their final deposits count there too.</summary>
    public static string Unswept(string account) => $"unswept {account}";

    /// <summary>Where a deposit's amount must stay. A freeze follows it through its sweep.</summary>
    public static string Of(Movement deposit, HoldKind kind)
    {
        ArgumentNullException.ThrowIfNull(deposit);
        if (kind == HoldKind.Moved)
            return FrozenFunds.LocationOfSpentDeposit(deposit);
        return deposit.Reference is null ? Own(deposit.Account) : deposit.Address;
    }

    /// <summary>A place with a deposit more, or with one less.</summary>
    public static HeldPlace With(this HeldPlace place, Movement deposit, HoldKind kind, bool joins)
    {
        ArgumentNullException.ThrowIfNull(place);
        ArgumentNullException.ThrowIfNull(deposit);
        var before = place.Sums.Find(sum => (sum.Account, sum.Asset.Contract, sum.Kind) == (deposit.Account, deposit.Asset.Contract, kind))
            ?? new HeldSum(deposit.Account, deposit.Asset, kind, 0, UInt256.Zero);
        var after = before with
        {
            Deposits = before.Deposits + (joins ? 1 : -1),
            Amount = joins ? before.Amount.Plus(deposit.Amount) : before.Amount.Minus(deposit.Amount),
        };
        var others = place.Sums.Remove(before);
        return new HeldPlace(place.Name, place.Version + 1, after.Deposits > 0 ? others.Add(after) : others);
    }
}

using System.Globalization;

namespace VaultGrid.Exchange;

/// <summary>
/// Locks the credit of a frozen deposit, by lending it to the house. Events may come again or late, so the highest version decides, and a
/// deposit may be frozen before it is credited. To be called within a commit.
/// </summary>
internal sealed class Freezes(Database database, Ledger ledger)
{
    /// <summary>Follows any event of a deposit, after its credit or loss is booked.</summary>
    public void Follow(GridEvent news, string account, DepositStatus deposit)
    {
        if (news.Type is EventTypes.DepositFrozen or EventTypes.DepositUnfrozen)
            database.Execute(
                $"""
                INSERT INTO freeze VALUES ({deposit.Id}, {news.Version}, {news.Type == EventTypes.DepositFrozen}, 0)
                ON CONFLICT DO UPDATE SET version = excluded.version, is_frozen = excluded.is_frozen WHERE version < excluded.version
                """
            );
        if (database.Query($"SELECT is_frozen, moves FROM freeze WHERE deposit = {deposit.Id}") is not [[var isFrozen, var text]])
            return;

        // The credit goes to the house at each odd move, and back at each even one.
        var moves = int.Parse(text, CultureInfo.InvariantCulture);
        var locks = isFrozen == "1" && ledger.Has($"deposit {deposit.Id}") && !ledger.Has($"lost {deposit.Id}");
        if (locks == int.IsOddInteger(moves))
            return;
        var amount = locks ? Amount.Of(deposit.Amount) : -Amount.Of(deposit.Amount);
        ledger.Book($"freeze {deposit.Id} {moves}", deposit.Reference ?? Ledger.House, account, deposit.Asset, -amount);
        ledger.Book($"freeze {deposit.Id} {moves} house", Ledger.House, account, deposit.Asset, amount);
        database.Execute($"UPDATE freeze SET moves = moves + 1 WHERE deposit = {deposit.Id}");
    }
}

using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Wallets;

/// <summary>The events of a reconciliation that has finished. Pure.</summary>
internal static class ReconciliationEvents
{
    private const string AlarmKind = "unexplained";

    /// <summary>Each difference raises the alarm, and the next reconciliation without one ends it.</summary>
    public static IEnumerable<NewEvent> Of(Reconciliation finished, bool hadDifference)
    {
        var (account, number, time) = (finished.Account, finished.Number, finished.Finished!.Value);
        yield return new NewEvent(
            "reconciliation.finished",
            account,
            time.ToUnixTimeMilliseconds(),
            time,
            new EventBody { Reconciliation = finished }
        );
        if (finished.HasDifference())
            yield return NewEvent.AlarmRaised(account, time, Notice(Differences(finished)));
        else if (hadDifference)
            yield return NewEvent.AlarmCleared(account, time, Notice($"reconciliation {number} has found no new difference"));

        AlarmNotice Notice(string detail) => new(AlarmKind, detail) { Chain = finished.Chain };
    }

    public static string Differences(Reconciliation finished)
    {
        var each = finished.Assets.Where(asset => asset.HasDifference()).Select(Words).DefaultIfEmpty("less coin");
        var where = finished.Holdings!.Differences?.Select(named => named.Address).Distinct().ToList() switch
        {
            [var only] => $", on {only}",
            [var first, .. var others] => $", on {first} and {others.Count} more",
            _ => "",
        };
        return $"at block {finished.Holdings.Block.Number} the chain has {string.Join(" and ", each)} than the books{where}";
    }

    private static string Words(AssetAccounting figures)
    {
        var (amount, word) = figures.Surplus.IsZero ? (figures.Shortfall, "less") : (figures.Surplus, "more");
        return $"{WrittenAmount.Format(amount, figures.Asset.Decimals)} {figures.Asset.Symbol} {word}";
    }
}

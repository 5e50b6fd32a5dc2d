namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Limits in money go by fixed prices, and drift from the market until administrators renew those.</summary>
internal static class PriceCheck
{
    private const int OldAfterDays = 30;

    public static IEnumerable<Finding> Examine(SiteSurvey site)
    {
        var today = DateOnly.FromDateTime(site.Run.Time.GetUtcNow().UtcDateTime);
        return site.EachKeyPolicy((subject, policy) => policy.Rules is { Prices.IsEmpty: false } ? [Judge(subject, policy, today)] : []);
    }

    private static Finding Judge(string subject, KeyPolicy policy, DateOnly today) =>
        policy.Rules!.Prices.Where(price => today.DayNumber - price.Day.DayNumber > OldAfterDays).Select(price => price.Symbol).ToList()
            is [_, ..] old
            ? Finding.Warning(
                subject,
                $"prices older than {OldAfterDays} days ({string.Join(", ", old)})",
                "renew them with 'vaultgrid key price'"
            )
            : Finding.Ok(subject, $"prices of the last {OldAfterDays} days");
}

namespace VaultGrid.Client.Grains;

internal static class LimitsMapping
{
    public static KeyLimitsStatus ToStatus(KeyLimits key) =>
        new()
        {
            Key = key.Key,
            KeyId = key.KeyId,
            Clusters = key.Clusters,
            Silent = key.Silent,
            Totals = [.. key.Totals.Select(ToStatus)],
        };

    private static TotalStatus ToStatus(TotalReport total) =>
        new()
        {
            Permit = total.Permit,
            OnFees = total.OnFees,
            Unit = total.Unit,
            Period = total.Period,
            Total = total.Total,
            Spent = total.Spent,
            Available = total.Available,
            Percent = total.Percent,
            NearlyUsed = total.Percent >= TotalStatus.NearlyUsedFrom,
            Frees = [.. total.Frees.Select(freed => new TotalRelease { At = freed.At, Amount = freed.Amount })],
            Note = total.Note,
        };
}

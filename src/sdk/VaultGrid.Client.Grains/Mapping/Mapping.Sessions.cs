namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    [MapProperty(nameof(@SessionReport.Elapsed.TotalMilliseconds), nameof(SessionStatus.Milliseconds))]
    public static partial SessionStatus ToStatus(SessionReport report);

    [MapProperty(nameof(SessionTry.IsPrepared), nameof(SessionTryStatus.Prepared))]
    private static partial SessionTryStatus ToStatus(SessionTry attempt);

    [MapProperty(nameof(@SessionStepEntry.Elapsed.TotalMilliseconds), nameof(SessionStepStatus.Milliseconds))]
    private static partial SessionStepStatus ToStatus(SessionStepEntry step);

    [MapProperty(nameof(SessionMishap.Why), nameof(SessionMishapStatus.Detail))]
    private static partial SessionMishapStatus ToStatus(SessionMishap failure);
}

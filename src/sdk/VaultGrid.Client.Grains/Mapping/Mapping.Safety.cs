namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static partial KeySafetyStatus ToStatus(KeySafety safety);

    public static KeyFreezes ToStatus(FreezeReports freezes) => new([.. freezes.All.Select(ToFreezeStatus)]);

    [UserMapping]
    private static IReadOnlyList<FreezeStatus>? FreezesOrNull(FreezeReports? freezes) => freezes is null ? null : ToStatus(freezes).Items;

    private static FreezeStatus ToFreezeStatus(FreezeReport report)
    {
        var freeze = report.Freeze.Read();
        return new FreezeStatus
        {
            Client = freeze.Mark.Client,
            Round = freeze.Mark.Round,
            Reason = freeze.Reason,
            By = freeze.Signer(),
            Since = report.Since,
            Holders = [.. report.Holders],
            Lacking = [.. report.Lacking],
            Certificate = freeze.Certificate,
            Signature = freeze.Signature,
        };
    }
}

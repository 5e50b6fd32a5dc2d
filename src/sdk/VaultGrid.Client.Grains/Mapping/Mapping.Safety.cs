namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static partial KeySafetyStatus ToStatus(KeySafety safety);

    public static KeyFreezes ToStatus(FreezeReports freezes) => new([.. freezes.All.Select(ToFreezeStatus)]);

    [UserMapping]
    private static IReadOnlyList<FreezeStatus>? FreezesOrNull(FreezeReports? freezes) => freezes is null ? null : ToStatus(freezes).Items;

    private static FreezeStatus ToFreezeStatus(FreezeReport report)
    {
        var (freeze, round) = (report.Newest(), report.Mark().Round);
        return new FreezeStatus
        {
            Client = freeze.Mark.Client,
            Round = round,
            SignedRound = freeze.Mark.Round == round ? null : freeze.Mark.Round,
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

namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static partial KeySafetyStatus ToStatus(KeySafety safety);

    public static KeyFreezes ToStatus(FreezeReports freezes)
    {
        var isRemoval = freezes.All.ToLookup(report => report.Mark().Payee is not null);
        var removals = isRemoval[true].Select(one => new RemovalStatus(one.Mark().Payee!, one.Since, [.. one.Lacking], one.Freeze.Text));
        return new([.. isRemoval[false].Select(ToFreezeStatus)]) { Removals = isRemoval.Contains(true) ? [.. removals] : null };
    }

    public static Page<FreezableKeyStatus> ToFreezableKeys(FreezableKeys keys) =>
        new(
            [
                .. keys.All.Select(key => new FreezableKeyStatus(
                    key.Key,
                    key.KeyId,
                    [.. key.Clusters],
                    key.PolicyDocument,
                    ToStatus(new FreezeReports([.. key.Freezes])).Items
                )),
            ],
            null
        );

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

using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>Every key can lose a holder. A check of its own, so that who accepts a single node still hears of a missing key.</summary>
internal static class SpareCheck
{
    public static IEnumerable<Finding> Examine(SiteSurvey site) => site.EachKeySafety(Judge);

    private static Finding Judge(string subject, KeySafetyStatus key) =>
        key.HoldersRemedy is not { } remedy ? Finding.Ok(subject, key.HoldersSummary)
        : key.Spare == 0 ? Finding.Failed(subject, key.HoldersSummary, remedy)
        : Finding.Warning(subject, key.HoldersSummary, remedy);
}

using System.Globalization;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Keys;

/// <summary>The paths that a policy allows outside the accounts of BIP-44, such as <c>m/0/*</c> of an imported account.</summary>
internal static class OtherPaths
{
    private const int Bip44Depth = 5;

    /// <summary>A pattern's last <c>*</c> counts the addresses, and an earlier first one is the account's number.</summary>
    public static IEnumerable<DerivationPath> Of(AccountKey key, uint account, uint count) =>
        key
            .Policy.Paths.SelectMany(pattern => Fill(pattern, account, count))
            .Where(path => !IsBip44(key, path))
            .DistinctBy(path => path.ToString());

    public static IEnumerable<DerivationPath> Fill(PathPattern pattern, uint account, uint count)
    {
        var parts = pattern.ToString().Split('*');
        var stars = parts.Length - 1;
        if (stars < 2 && account != 0)
            yield break;
        for (var index = 0u; index < (stars == 0 ? 1 : count); index++)
        {
            var text = parts[0];
            for (var star = 1; star <= stars; star++)
            {
                var step =
                    star == stars ? index
                    : star == 1 ? account
                    : 0;
                text += step.ToString(CultureInfo.InvariantCulture) + parts[star];
            }

            yield return DerivationPath.Parse(text).Value;
        }
    }

    private static bool IsBip44(AccountKey key, DerivationPath path)
    {
        var mark = key.HasHardened ? DerivationPath.Hardened : 0;
        return path.Depth == Bip44Depth
            && (BitcoinAccount.TypeOf(path) is not null || (path.Steps[0] == (44 | mark) && path.Steps[1] == (60 | mark)));
    }
}

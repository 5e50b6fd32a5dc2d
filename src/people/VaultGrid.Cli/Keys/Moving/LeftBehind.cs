using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Keys;

/// <summary>What a moved key won't do that its old form did. Coins that only the old key can spend are lost with it.</summary>
internal static class LeftBehind
{
    public static IEnumerable<string> Of(OldKey old, KeyPolicy next) =>
        old.InGrid is { } key ? [.. ByScheme(key, old.Path), .. ByPolicy(key.Policy, old.Path, next)] : OfWallet(old.Path, next);

    // No later policy mends these.
    private static IEnumerable<string> ByScheme(AccountKey old, DerivationPath account)
    {
        const string Advice = "keep the old key while they hold anything";
        if (old.Kind.Signs(SigningAlgorithm.Taproot) && old.Policy.Allows(SigningAlgorithm.Taproot))
            yield return $"the new key can't spend from Taproot addresses of this account, which the old policy allows: {Advice}";
        var hardened = old.Policy.Paths.Where(pattern => pattern.AllowsAbove(account) && pattern.Below(account) is null).ToList();
        if (hardened.Count > 0)
            yield return $"the new key can't sign at {string.Join(", ", hardened)}, though its holders get those keys too: {Advice}";
    }

    private static IEnumerable<string> ByPolicy(KeyPolicy old, DerivationPath account, KeyPolicy next)
    {
        var algorithms = old.Algorithms.Where(algorithm => KeyKind.Ecdsa.Signs(algorithm) && !next.Allows(algorithm)).ToList();
        if (algorithms.Count > 0)
            yield return $"the new policy leaves out {string.Join(", ", algorithms.Select(each => each.Name()))}: give --algorithm";
        var paths = old.Paths.Select(pattern => pattern.Below(account)).OfType<PathPattern>().Except(next.Paths).ToList();
        if (paths.Count > 0)
            yield return $"the new policy leaves out {string.Join(", ", paths)}, or some of it: give --allow-path";
        if (old.Rules is not null && next.Rules is null)
            yield return "the old key has rules, and the new one has no limits or delays: give --rules";
    }

    private static IEnumerable<string> OfWallet(DerivationPath account, KeyPolicy next)
    {
        bool Spends(uint branch) => next.CheckUse(SigningAlgorithm.BitcoinTransaction, new DerivationPath([branch, 0])).Refusal is null;
        if (BitcoinAccount.TypeOf(account) is not null && !(Spends(0) && Spends(1)))
            yield return "the new policy can't spend all of this account: give --algorithm bitcoin-transaction --allow-path 'm/*/*'";
    }
}

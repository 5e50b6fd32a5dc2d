using System.Collections.Immutable;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Model.Rules;

/// <summary>Reads and checks <see cref="PolicyRules.Reviewers"/>.</summary>
internal static class ReviewerList
{
    public const string Member = "reviewers";

    public static ImmutableArray<string> Take(DocumentReader reader)
    {
        if (reader.Version < KeyPolicy.VersionWithOwnPasskeys || !reader.Has(Member))
            return [];
        var names = reader.All<string>(Member, TryName, KeyPolicy.PermissionLimit);
        if (names.IsEmpty || !names.SequenceEqual(names.Distinct().Order(StringComparer.Ordinal)))
            reader.Fail($"member '{Member}' has at least one name, in ordinal order, each once");
        return names;
    }

    /// <summary>Why these can't review beside those screeners; null where they can.</summary>
    public static string? Fault(ImmutableArray<string> names, ImmutableArray<string> screeners)
    {
        if (!names.All(name => TryName(name, out _)))
            return "a reviewer is named as in their certificate: carol for vaultgrid://client/carol";
        if (!names.IsEmpty && screeners.IsEmpty)
            return "the rules name reviewers, but nothing is screened: add 'screened by' to a permit, or 'deposits screened by'";
        return names.FirstOrDefault(screeners.Contains) is { } both
            ? $"'{both}' is both screener and reviewer: give the reviewer a certificate of their own"
            : null;
    }

    /// <summary>Why they can't stand in a policy whose clients have these keys; null where they can.</summary>
    public static string? Misfit(PolicyRules rules, Dictionary<string, Hash256> keys)
    {
        if (rules.Reviewers.FirstOrDefault(name => !keys.ContainsKey(name)) is { } absent)
            return $"the rules name the reviewer '{absent}', whom the permissions don't list: give their certificate too (--permit)";
        var callers = rules.Rules.SelectMany(rule => rule.Callers).Select(caller => keys[caller]);
        return rules.Reviewers.FirstOrDefault(name => callers.Contains(keys[name])) is { } own
            ? $"the reviewer '{own}' has a caller's key, and could clear their own payments: give them a key of their own"
            : null;
    }

    private static bool TryName(string text, out string name)
    {
        name = text;
        return CertificateIdentity.Client(text).Refusal is null;
    }
}

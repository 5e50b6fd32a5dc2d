using System.Collections.Immutable;

namespace VaultGrid.Cli.Keys;

/// <summary>
/// Keeps out of a policy what a kind of key can't use. Earlier versions took such entries, so beside a usable one they are only left out.
/// </summary>
internal static class KindLimits
{
    public static ImmutableArray<SigningAlgorithm> Usable(Invocation run, KeyKind kind, ImmutableArray<SigningAlgorithm> given)
    {
        if (given.Except(kind.Algorithms()).ToList() is not [var first, ..] foreign)
            return given;
        var why = $"a key of kind {kind.Name()} doesn't sign with {string.Join(", ", foreign.Select(algorithm => algorithm.Name()))}";
        if (kind.IsShared() || !given.Any(algorithm => kind.Signs(algorithm)))
            throw CommandEndedException.Usage(
                why,
                $"a key that does is made by 'vaultgrid key create NAME {CreationFor(first)} --algorithm {first.Name()}'"
            );
        run.Screen.Progress($"note: left out of the policy: {why}");
        return given.RemoveRange(foreign);
    }

    public static ImmutableArray<PathPattern> Usable(Invocation run, KeyKind kind, ImmutableArray<PathPattern> given)
    {
        var foreign = given.Where(pattern => !Derives(kind, pattern.ToString())).ToList();
        if (foreign.Count == 0)
            return given;
        var (lacking, hint) = kind.HasChildKeys() ? ("hardened children", "leave the ' out") : ("children", "give --allow-path m");
        var why = $"a key of kind {kind.Name()} has no {lacking}, so it can't sign at {string.Join(", ", foreign)}";
        if (given.All(foreign.Contains))
            throw CommandEndedException.Usage(why, hint);
        run.Screen.Progress($"note: left out of the policy: {why}");
        return given.RemoveAll(foreign.Contains);
    }

    private static bool Derives(KeyKind kind, string pattern) =>
        kind.HasChildKeys() ? kind.Custody() == KeyCustody.Copied || !pattern.Contains('\'', StringComparison.Ordinal) : pattern == "m";

    private static string CreationFor(SigningAlgorithm algorithm) =>
        KeyKind.Bip32.Signs(algorithm) ? "--cluster N" : "--custody shared --holders NODES";
}

using System.Collections.Immutable;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>
/// Which kinds of effects a rule is about: some by name, <c>any</c>, or <c>readable</c>: all but <see cref="EffectKind.Call"/>, whose
/// effect nobody knows.
/// </summary>
internal static class RuleKinds
{
    public const string Any = "any",
        Readable = "readable";

    /// <summary>The kinds that were calls up to policy version 6. A client gets them only by a permit that names them.</summary>
    public static readonly ImmutableArray<EffectKind> FormerCalls = [EffectKind.Staking, EffectKind.Lending, EffectKind.Proxy];

    private static readonly uint All = Enum.GetValues<EffectKind>().Aggregate(0u, (all, kind) => all | Bit(kind));

    /// <summary>The kinds, one bit for each; null where the words are none.</summary>
    public static uint? Parse(ImmutableArray<string> words)
    {
        if (words is [Any])
            return uint.MaxValue;
        if (words is [Readable])
            return ~Bit(EffectKind.Call);
        var kinds = 0u;
        foreach (var word in words)
        {
            if (!EffectKinds.TryParse(word, out var kind))
                return null;
            kinds |= Bit(kind);
        }

        return kinds;
    }

    /// <summary>True where a rule names a kind itself, and doesn't only mean it by <see cref="Any"/> or <see cref="Readable"/>.</summary>
    public static bool Names(uint kinds, EffectKind kind) => kinds <= All && (kinds & Bit(kind)) != 0;

    /// <summary>The bit of a kind.</summary>
    public static uint Bit(EffectKind kind) => 1u << (int)kind;
}

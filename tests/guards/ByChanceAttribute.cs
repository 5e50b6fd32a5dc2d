using Xunit.v3;

namespace VaultGrid.Testing.Guards;

/// <summary>
/// Random numbers or a race decide which way these tests take. The refusals that they reach don't count: the next run may miss them.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class ByChanceAttribute : Attribute, ITraitAttribute
{
    public const string Trait = "ByChance";

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(Trait, "true")];
}

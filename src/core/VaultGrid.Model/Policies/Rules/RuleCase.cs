using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>What is judged beside one effect.</summary>
/// <param name="Reading">The whole signature.</param>
/// <param name="Self">The address of the account that signs; null where nobody said.</param>
/// <param name="OwnPayee">The key's address at the reading's payee path; null where there is none, or nobody derived it.</param>
internal sealed record RuleCase(SigningReading Reading, string? Self, string? OwnPayee);

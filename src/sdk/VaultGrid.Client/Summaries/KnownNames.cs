using VaultGrid.Model.Effects;

namespace VaultGrid.Client;

/// <summary>Names for what a signature does.</summary>
/// <param name="Book">Tokens and functions.</param>
/// <param name="Addresses">The lists of the key's policy.</param>
/// <param name="Chains">The chains that the policy names tokens of.</param>
public sealed record KnownNames(TokenBook Book, IReadOnlyCollection<Model.Rules.NamedAddress> Addresses, IReadOnlyCollection<string> Chains)
{
    /// <summary>The names that everybody knows.</summary>
    public static readonly KnownNames Usual = new(TokenBook.BuiltIn, [], []);

    /// <summary>Those, and what a policy names.</summary>
    public static KnownNames Of(KeyPolicy? policy) =>
        policy is null
            ? Usual
            : new(policy.Book, policy.Rules?.Addresses ?? [], [.. (policy.Rules?.Tokens ?? []).Select(token => token.Chain).Distinct()])
            {
                Rules = policy.Rules,
            };

    private Model.Rules.PolicyRules? Rules { get; init; }

    /// <summary>One effect among many, with its payee's name. A payee whom the address book lacks stands out.</summary>
    internal string Told(Effect effect) =>
        ListedPayee.Of(effect, Rules) switch
        {
            { Name: { } name } => $"{effect.Text}, {name} in the address book",
            { Lists.Count: 0 } when Addresses.Count > 0 => $"{effect.Text}, who is in none of the policy's lists",
            _ => effect.Text,
        };

    /// <summary>The line that says what effects are worth, under a policy with prices.</summary>
    internal IEnumerable<(string Label, string Value)> Worth(IEnumerable<Effect> effects) =>
        MoneyText.Of(effects, Rules) is { } worth ? [("worth", worth)] : [];

    /// <summary>Reads what is signed, and looks whether somebody is taken for a known one.</summary>
    internal Outcome<SigningReading> Read(SignRequest request, byte[]? document) =>
        SigningReader
            .Read(request.Subject, request.Path, document, Book)
            .Then<SigningReading>(reading =>
                reading with
                {
                    Warnings = [.. Lookalikes.Of(reading, Addresses), .. Elsewhere(reading), .. reading.Warnings],
                }
            );

    private IEnumerable<string> Elsewhere(SigningReading reading) =>
        Chains.Count > 0 && reading.Chain.Length > 0 && !Chains.Contains(reading.Chain)
            ?
            [
                $"it is for {reading.Chain}, and the key's policy names tokens of {string.Join(", ", Chains)} alone: check which network this is",
            ]
            : [];
}

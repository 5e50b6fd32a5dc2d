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

    /// <summary>Those, and what a policy's rules name.</summary>
    public static KnownNames Of(KeyPolicy? policy) =>
        policy?.Rules is { } rules ? new(rules.Book, rules.Addresses, [.. rules.Tokens.Select(token => token.Chain).Distinct()]) : Usual;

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

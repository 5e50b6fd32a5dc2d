using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace VaultGrid.Model.Rules;

/// <summary>
/// A function that a rule names: as <c>deposit(uint256,address)</c>, by its selector (<c>0x</c> and 8 digits), or a type of EIP-712 by its
/// hash (<c>0x</c> and 64 digits). Or an operation of a chain itself: an instruction, or a type of transaction.
/// </summary>
/// <param name="Name">As the rule writes it.</param>
/// <param name="Selector">As <see cref="Effects.Effect.Function"/> has it.</param>
public sealed record RuleFunction(string Name, string Selector)
{
    private const int LongestName = 256,
        SelectorLength = 4;

    private static readonly SearchValues<char> HexDigits = SearchValues.Create("0123456789abcdef");

    /// <summary>The family whose operation it is, and then <see cref="Selector"/> is how that begins. Null for a function.</summary>
    internal ChainFamily? Family { get; private init; }

    /// <summary>Reads the text form.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, [NotNullWhen(true)] out RuleFunction? function)
    {
        function = text is null or { Length: > LongestName } ? null : OfContract(text) ?? OfFamily(text);
        return function is not null;
    }

    /// <inheritdoc/>
    public override string ToString() => Name;

    internal bool IsOperationOf(Effects.Effect effect) =>
        Family?.Has(effect.Chain) is true && effect.Operation?.StartsWith(Selector, StringComparison.Ordinal) is true;

    private static RuleFunction? OfContract(string text)
    {
        if (text.StartsWith("0x", StringComparison.Ordinal))
            return IsHash(text) ? new(text, text) : null;
        return IsSignature(text) ? new(text, Hex.Encode(Keccak256.Hash(Encoding.ASCII.GetBytes(text)).AsSpan(0, SelectorLength))) : null;
    }

    private static RuleFunction? OfFamily(string text) =>
        ChainFamilies
            .All.Select(family => family.OperationOf(text) is { } start ? new RuleFunction(text, start) { Family = family } : null)
            .FirstOrDefault(found => found is not null);

    private static bool IsHash(string text) =>
        text.Length is 2 + (2 * SelectorLength) or 2 + (2 * Hash256.Length) && !text.AsSpan(2).ContainsAnyExcept(HexDigits);

    private static bool IsSignature(string text)
    {
        var open = text.IndexOf('(', StringComparison.Ordinal);
        return open > 0
            && text[^1] == ')'
            && !char.IsAsciiDigit(text[0])
            && text[..open].All(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '$')
            && text[open..].All(c => char.IsAsciiLetterOrDigit(c) || c is '(' or ')' or '[' or ']' or ',');
    }
}

using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace VaultGrid.Model.Rules;

/// <summary>
/// A function that a rule names: as <c>deposit(uint256,address)</c>, by its selector (<c>0x</c> and 8 digits), or a type of EIP-712 by its
/// hash (<c>0x</c> and 64 digits).
/// </summary>
/// <param name="Name">As the rule writes it.</param>
/// <param name="Selector">As <see cref="Effects.Effect.Function"/> has it.</param>
public sealed record RuleFunction(string Name, string Selector)
{
    private const int LongestName = 256,
        SelectorLength = 4;

    private static readonly SearchValues<char> HexDigits = SearchValues.Create("0123456789abcdef");

    /// <summary>Reads the text form.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, [NotNullWhen(true)] out RuleFunction? function)
    {
        function =
            text is null or { Length: > LongestName } ? null
            : text.StartsWith("0x", StringComparison.Ordinal)
                ? IsHash(text) ? new RuleFunction(text, text)
                    : null
            : IsSignature(text)
                ? new RuleFunction(text, Hex.Encode(Keccak256.Hash(Encoding.ASCII.GetBytes(text)).AsSpan(0, SelectorLength)))
            : null;
        return function is not null;
    }

    /// <inheritdoc/>
    public override string ToString() => Name;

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

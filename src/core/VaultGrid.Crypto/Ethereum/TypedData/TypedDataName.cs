using System.Buffers;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// Names of structs and members. Applications go beyond identifiers (<c>HyperliquidTransaction:ApproveAgent</c>, <c>Market contract</c>),
/// and libraries hash whatever they get. A name is refused where the text <c>Struct(type member,type member)</c> could then stand for
/// two sets of types, since one signature would be good for both.
/// </summary>
internal static class TypedDataName
{
    private const int MaxLength = 128;

    private static readonly SearchValues<char> Bare = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_$:.-"
    );

    internal static string OfStruct(string name) =>
        Checked(name, name.AsSpan().ContainsAny("()[]") ? "it has a bracket, which would end it in the text of the types" : null);

    internal static string OfMember(string name) =>
        Checked(name, IsBalanced(name) ? null : "its parentheses don't pair up, so it could end its struct in the text of the types");

    /// <summary>The name for approvers, in ASCII. One that could pass for words of the sentence around it stands in quotes.</summary>
    internal static string Shown(string name) => name.AsSpan().ContainsAnyExcept(Bare) ? $"\"{AsciiText.Escape(name)}\"" : name;

    private static string Checked(string name, string? fault)
    {
        if (name.Length is 0 or > MaxLength)
            fault = $"a name has 1 to {MaxLength} characters";
        else if (name.Contains(',', StringComparison.Ordinal))
            fault = "it has a comma, which separates members in the text of the types";
        else if (name.Any(character => char.IsControl(character) || character == '"'))
            fault = "it has a control character or a quotation mark";
        return fault is null ? name : throw new FormatException($"'{WalletJson.Shown(name)}' can't be a name: {fault}");
    }

    private static bool IsBalanced(string name)
    {
        var open = 0;
        foreach (var character in name)
        {
            if (character == '(')
                open++;
            if (character == ')' && --open < 0)
                return false;
        }

        return open == 0;
    }
}

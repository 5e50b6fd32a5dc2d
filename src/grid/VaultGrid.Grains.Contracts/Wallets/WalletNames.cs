using System.Globalization;

namespace VaultGrid.Grains;

/// <summary>Names of accounts, and the ids that callers give their orders. Both stand in paths and grains' keys as they are.</summary>
public static class WalletNames
{
    private const int Longest = 64;

    /// <summary>
    /// Compares ids as an account does when it takes a new one. It keeps only one spelling, so that no invoice is paid once in capitals
    /// and once without.
    /// </summary>
    public static StringComparer Same => StringComparer.OrdinalIgnoreCase;

    /// <summary>Null where both are well-formed or left out.</summary>
    public static Refusal? Check(string? account, string? payment = null) =>
        CheckChosenName(AsDepositAddress(account)?.Account ?? account) ?? CheckId(payment, "a payment's id");

    /// <summary>The name of the hidden account of a deposit address. Nobody can open an account of such a name.</summary>
    public static string OfDepositAddress(string account, uint index) => FormattableString.Invariant($"{account}_{index}");

    /// <summary>The account and the index that <see cref="OfDepositAddress"/> was given; null for any other name.</summary>
    public static (string Account, uint Index)? AsDepositAddress(string? name) =>
        name?.Split('_') is [var parent, var step] && uint.TryParse(step, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
            ? (parent, index)
            : null;

    /// <summary>Null where an id is well-formed or left out.</summary>
    /// <param name="id">The caller's id, such as <c>WD-1001</c>.</param>
    /// <param name="what">What the message calls it.</param>
    public static Refusal? CheckId(string? id, string what) =>
        id is null || IsWord(id, c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_')
            ? null
            : Malformed($"{what} is 1 to {Longest} letters, digits, hyphens and underscores, starting with a letter or digit");

    /// <summary>The refusal of an id that differs from a stored one only in case.</summary>
    public static Refusal Twin(string wanted, string stored) =>
        new(RefusalCode.WalletConflict, $"'{wanted}' differs only in case from the id '{stored}': spell it so, or take a new id");

    /// <summary>Null where an account may be opened under a name.</summary>
    public static Refusal? CheckChosenName(string? name) =>
        name is null || IsWord(name, c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-')
            ? null
            : Malformed($"an account's name is 1 to {Longest} lower-case letters, digits and hyphens, starting with a letter or digit");

    private static bool IsWord(string text, Func<char, bool> isAllowed) =>
        text.Length is > 0 and <= Longest && char.IsAsciiLetterOrDigit(text[0]) && text.All(isAllowed);

    private static Refusal Malformed(string why) => new(RefusalCode.InputMalformed, why);
}

namespace VaultGrid.Client.Testing;

/// <summary>Refusals and checks that several parts of the simulation share.</summary>
internal static class Refusals
{
    private const int LongestId = 64;

    public static Refusal Unsupported(string what) => new(RefusalCode.InputUnsupported, $"the in-memory grid doesn't simulate {what}");

    public static Refusal Malformed(string why) => new(RefusalCode.InputMalformed, why);

    public static Refusal Conflict(string why) => new(RefusalCode.WalletConflict, why);

    public static Refusal Twin(string wanted, string stored) =>
        Conflict($"'{wanted}' differs only in case from the id '{stored}': spell it so, or take a new id");

    public static Refusal? CheckName(string name) =>
        CheckId(name) is null && !name.Any(c => char.IsAsciiLetterUpper(c) || c == '_')
            ? null
            : Malformed($"an account's name is 1 to {LongestId} lower-case letters, digits and hyphens, starting with a letter or digit");

    public static Refusal? CheckId(string id) =>
        id.Length is > 0 and <= LongestId
        && char.IsAsciiLetterOrDigit(id[0])
        && id.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_')
            ? null
            : Malformed($"an id is 1 to {LongestId} letters, digits, hyphens and underscores, starting with a letter or digit");
}

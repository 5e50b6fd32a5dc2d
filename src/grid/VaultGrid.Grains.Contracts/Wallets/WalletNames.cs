namespace VaultGrid.Grains;

/// <summary>Names of accounts and ids of payments, which stand in paths and grains' keys as they are.</summary>
public static class WalletNames
{
    private const int Longest = 64;

    /// <summary>Null where both are well-formed or left out.</summary>
    public static Refusal? Check(string? account, string? payment = null) => Fault(account, "an account's name") ?? Fault(payment, "a payment's id");

    private static Refusal? Fault(string? text, string what) =>
        text is null || (text.Length is > 0 and <= Longest && char.IsAsciiLetterOrDigit(text[0]) && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_'))
            ? null
            : new Refusal(RefusalCode.InputMalformed, $"{what} is 1 to {Longest} letters, digits, dots, dashes and underscores, starting with a letter or digit");
}

namespace VaultGrid.Grains;

/// <summary>
/// Names of accounts and ids of payments, which stand in paths and grains' keys as they are. Each has one spelling, so that no invoice is
/// paid once in capitals and once without.
/// </summary>
public static class WalletNames
{
    private const int Longest = 64;

    /// <summary>Null where both are well-formed or left out.</summary>
    public static Refusal? Check(string? account, string? payment = null) =>
        Fault(account, "an account's name") ?? Fault(payment, "a payment's id");

    private static Refusal? Fault(string? text, string what) =>
        text is null
        || (text.Length is > 0 and <= Longest && text[0] != '-' && text.All(c => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-'))
            ? null
            : new Refusal(
                RefusalCode.InputMalformed,
                $"{what} is 1 to {Longest} lower-case letters, digits and hyphens, starting with a letter or digit"
            );
}

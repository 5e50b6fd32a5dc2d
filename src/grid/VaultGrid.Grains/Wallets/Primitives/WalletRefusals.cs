namespace VaultGrid.Grains.Wallets;

/// <summary>Refusals for an account or a payment that does not exist.</summary>
internal static class WalletRefusals
{
    public static Refusal NoAccount(string account) => new(RefusalCode.ResourceUnknown, $"the wallet has no account '{account}'");

    public static Refusal NoPayment(string account, string id) =>
        new(RefusalCode.ResourceUnknown, $"the account '{account}' has no payment '{id}'");

    /// <summary>In the enclaves' words, for what the silo refuses before they are asked.</summary>
    public static Refusal NotPermitted(KeyId key) => new(RefusalCode.PolicyRules, $"the rules of '{key}' do not permit this");

    /// <summary>The doubts begin with the payee whom the address book lacks.</summary>
    public static Refusal Unlisted(IEnumerable<string> doubts) =>
        new(RefusalCode.WalletPayee, $"{string.Join("; ", doubts)}; to pay it all the same, order it with 'unlisted'");
}

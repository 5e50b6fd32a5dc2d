namespace VaultGrid.Grains.Wallets;

/// <summary>Works out which payout of an external transaction an operator means. Pure.</summary>
internal static class ExternalPayoutChoice
{
    private const int HashDigits = 64;

    /// <summary>The digits of a hash in lower case, also from an explorer's link.</summary>
    public static Outcome<string> DigitsOf(string hash)
    {
        var last = PastedText.Trim(hash).Split('?', '#')[0].TrimEnd('/').Split('/')[^1];
        var digits = last.StartsWith("0x", StringComparison.OrdinalIgnoreCase) ? last[2..] : last;
        return digits.Length == HashDigits && digits.All(char.IsAsciiHexDigit)
            ? Convert.ToHexStringLower(Convert.FromHexString(digits))
            : new Refusal(RefusalCode.InputMalformed, $"a transaction's hash has {HashDigits} hex digits");
    }

    /// <summary>
    /// Picks the payout that matches an order. For an unknown order, picks the payout that blocked its id, or the only one.
    /// </summary>
    public static Outcome<Stranger> For(string id, PaidTerms? ordered, List<Stranger> free)
    {
        if (free.Count == 0)
            return new Refusal(RefusalCode.WalletConflict, "this payout is explained already, and the chain paid it once");
        var fitting = free.FindAll(payout => ordered is null ? payout.HeldId == id : payout.Terms == ordered);
        if (fitting is [var first, ..])
            return first;
        if (ordered is not null)
            return new Refusal(
                RefusalCode.WalletConflict,
                $"'{id}' is an order of another payee, asset or amount than this transaction paid"
            );
        return free.TrueForAll(payout => payout.Terms == free[0].Terms)
            ? free[0]
            : new Refusal(
                RefusalCode.InputMalformed,
                $"the transaction has {free.Count} payouts: say which is '{id}', with --to or --index"
            );
    }
}

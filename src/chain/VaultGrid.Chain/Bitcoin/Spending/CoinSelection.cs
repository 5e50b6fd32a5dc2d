using VaultGrid.Model.Effects;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>The coins that a transaction spends, and all that it pays, change included.</summary>
internal sealed record CoinSelection(IReadOnlyList<Coin> Coins, IReadOnlyList<Payee> Outputs)
{
    /// <summary>The smallest coin that pays it all and leaves change, from which the fee can be raised later; else the largest coins until they suffice.</summary>
    public static Outcome<CoinSelection> ForPayment(BitcoinAccount account, IEnumerable<Coin> coins, IReadOnlyList<Payee> payees, LockingScript change, FeeRate rate)
    {
        if (payees.Count == 0 || payees.Sum(payee => (decimal)payee.Amount) > TransactionOutput.MostAmount)
            return new Refusal(RefusalCode.InputMalformed, "a transaction pays at least one payee, and no more bitcoin than there are");
        if (payees.FirstOrDefault(payee => payee.Amount < payee.Script.Dust) is { } tiny)
            return new Refusal(RefusalCode.InputMalformed, $"{tiny.Amount} satoshi are dust: nodes pass on no payment of less than {tiny.Script.Dust} to such an address");

        var (usable, paid) = (WorthSpending(account, coins, rate), payees.Aggregate(0UL, (sum, payee) => sum + payee.Amount));
        LockingScript[] withoutChange = [.. payees.Select(payee => payee.Script)], withChange = [.. withoutChange, change];
        var enoughAlone = Cost(1, withChange) + change.Dust;
        if (usable.FindLast(coin => coin.Amount >= enoughAlone) is { } single) usable = [single];

        var total = 0UL;
        for (var count = 1; count <= usable.Count; count++)
        {
            total += usable[count - 1].Amount;
            if (total >= Cost(count, withChange) + change.Dust) return new CoinSelection(usable[..count], [.. payees, new(change, total - Cost(count, withChange))]);

            // Change that would be dust goes to the miner.
            if (total >= Cost(count, withoutChange)) return new CoinSelection(usable[..count], payees);
        }

        return Lacking(total, Cost(Math.Max(usable.Count, 1), withoutChange));

        ulong Cost(int inputs, LockingScript[] outputs) => paid + rate.For(account.SignedSize(inputs, outputs));
    }

    /// <summary>All coins, or the largest that fit into one transaction.</summary>
    public static Outcome<CoinSelection> ForSweep(BitcoinAccount account, IEnumerable<Coin> coins, LockingScript to, FeeRate rate)
    {
        var room = BitcoinTransaction.MostStandardWeight - (4 * account.SignedSize(1, [to]));
        var spent = WorthSpending(account, coins, rate).Take(room / account.InputWeight()).ToList();
        var (total, fee) = (Total(spent), rate.For(account.SignedSize(Math.Max(spent.Count, 1), [to])));
        return total > fee && total - fee >= to.Dust ? new CoinSelection(spent, [new(to, total - fee)]) : Lacking(total, fee + to.Dust);
    }

    public static ulong Total(IEnumerable<Coin> coins) => coins.Aggregate(0UL, (sum, coin) => sum + coin.Amount);

    private static List<Coin> WorthSpending(BitcoinAccount account, IEnumerable<Coin> coins, FeeRate rate) =>
        [.. coins.Where(coin => coin.Amount > rate.For((account.InputWeight() + 3) / 4)).OrderByDescending(coin => coin.Amount)];

    private static Refusal Lacking(ulong has, ulong needs) =>
        new(RefusalCode.ChainFunds, $"the account can spend {BitcoinAmount.ToBitcoin(has)} BTC and needs {BitcoinAmount.ToBitcoin(needs)} BTC with the fee");
}

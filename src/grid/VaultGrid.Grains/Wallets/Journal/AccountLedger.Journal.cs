namespace VaultGrid.Grains.Wallets;

/// <content>Drops whose events wait for the journal, and payments that come back from it.</content>
internal sealed partial class AccountLedger
{
    /// <summary>A payment, and the payouts whose transaction it carries.</summary>
    public IEnumerable<Payment> WithPayouts(Payment payment) =>
        payment.Batch?.Carrier is null ? [payment] : _underWay.ById.Values.Where(payout => payout.Batch == payment.Batch);

    /// <summary>The payments of these drops, without those whose ids were ordered again.</summary>
    public async Task<List<Payment>> FindUntoldAsync(IEnumerable<UntoldDrop> drops)
    {
        var found = new List<Payment>();
        foreach (var drop in drops)
        {
            if (await FindAsync(drop.Id) is { } payment && payment.Number == drop.Number)
                found.Add(payment);
        }

        return found;
    }

    /// <summary>Stores the events of dropped payments.</summary>
    public Task TellAsync(IEnumerable<Payment> noted)
    {
        var drops = noted.Select(DropOf).ToHashSet();
        return ChangeAccountAsync(account => account with { Untold = account.Untold.RemoveAll(drops.Contains) });
    }

    /// <summary>Makes a payment what its notes say.</summary>
    /// <param name="notes">All notes of one id.</param>
    /// <param name="make">Makes its record, where the database has none or that of an earlier order.</param>
    public Task RecoverAsync(IReadOnlyList<PaymentNote> notes, Func<WalletAccount, Payment> make) =>
        DecideAsync<bool>(async () =>
        {
            var decisive = PaymentNotes.Decisive(notes);
            var stored = await FindAsync(decisive.Id);
            if (notes.All(note => stored.Knows(note)))
                return (false, []);
            if (stored?.IsOrderOf(decisive) is true)
                return (true, [Moved(stored, stored.After(notes), isRecovery: true)]);

            // Never a number below a noted one, or the note would seem to be of a later order.
            var before = Math.Max(Account.Payments, notes.Max(note => note.Number) - 1);
            return (true, [Stamped(make(Account with { Payments = before }).After(notes))]);
        });

    private static UntoldDrop DropOf(Payment payment) => new(payment.Id, payment.Number);

    // Of an id that is ordered again before its drop was told, only the new order is.
    private static WalletAccount WithUntold(WalletAccount account, Payment[] changed)
    {
        var ids = changed.Select(payment => payment.Id).ToHashSet();
        var drops = changed.Where(payment => payment.IsDroppedOrder()).Select(DropOf);
        return account with { Untold = account.Untold.RemoveAll(drop => ids.Contains(drop.Id)).AddRange(drops) };
    }
}

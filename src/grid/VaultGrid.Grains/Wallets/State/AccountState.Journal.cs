namespace VaultGrid.Grains.Wallets;

/// <content>Payments that come back from the journal of 0.4.0.</content>
internal sealed partial class AccountState
{
    /// <summary>Makes a payment what its notes say.</summary>
    /// <param name="notes">All notes of one id.</param>
    /// <param name="make">Makes its record, where the database has none or that of an earlier order.</param>
    public Task RecoverAsync(IReadOnlyList<PaymentNote> notes, Func<WalletAccount, Payment> make) =>
        DecideAsync<bool>(async () =>
        {
            var decisive = JournalPayments.Decisive(notes);
            var stored = await FindAsync(decisive.Id);
            if (notes.All(note => stored.Knows(note)))
                return (false, []);
            Generation++;
            if (stored?.IsOrderOf(decisive) is true)
                return (true, [Moved(stored, stored.After(notes), isRecovery: true)]);

            // Never a number below a noted one, or the note would seem to be of a later order.
            var before = Math.Max(Account.Payments, notes.Max(note => note.Number) - 1);
            return (true, [Stamped(make(Account with { Payments = before }).After(notes))]);
        });
}

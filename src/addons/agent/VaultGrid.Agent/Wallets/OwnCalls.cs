namespace VaultGrid.Agent.Wallets;

/// <summary>
/// What the agent signs for the wallet with its client's key. No payee is the grid's word: it is the caller's, or that of the verified
/// policy. Thread-safe.
/// </summary>
internal sealed class OwnCalls(IVaultGrid grid, TlsIdentity identity, GridVerifier verifier, SecondCallGuard? guard = null)
{
    private readonly OwnCallPayers _payers = new(grid, identity, verifier);

    public Task<Outcome<PaymentStatus>> PayAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
        _payers.UseCurrentAsync(account, payer => PayAsync(payer, order, cancellationToken), cancellationToken);

    public Task<Outcome<PaymentStatus>> PreviewAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
        _payers.UseCurrentAsync(account, payer => payer.PreviewAsync(order, cancellationToken), cancellationToken);

    /// <summary>Signs a cancellation that waits for this client. That of a sweep is left to the next pass.</summary>
    public async Task<Outcome<PaymentStatus>> SignCancellationAsync(
        string account,
        PaymentStatus payment,
        CancellationToken cancellationToken
    )
    {
        if (payment is not { Unsigned: not null, RequestId: null, Sweep: null, Transactions: [.., { Cancels: true }] })
            return payment;
        var signed = await _payers.UseCurrentAsync(account, payer => payer.SignAsync(payment, cancellationToken), cancellationToken);

        // A user's own key is none of the grid's, and its user signs.
        return signed.Refusal?.Code == RefusalCode.KeyUnknown ? payment : signed;
    }

    /// <summary>One whole pass.</summary>
    public async Task<Outcome<Page<SweepStatus>>> SweepAsync(string account, SweepOrder order, CancellationToken cancellationToken)
    {
        var passed = await _payers.UseCurrentAsync(
            account,
            payer => new Sweeper(grid, payer, verifier).SweepAsync(order, cancellationToken),
            cancellationToken
        );
        return passed.Then<Page<SweepStatus>>(sweeps => new Page<SweepStatus>(sweeps, Next: null));
    }

    /// <summary>The address book, if the key's policy has each of its entries.</summary>
    public async Task<Outcome<Page<BookEntry>>> GetBookAsync(string account, CancellationToken cancellationToken)
    {
        var told = await grid.Wallet.GetAddressBookAsync(account, cancellationToken);
        if (!told.Is(out var book, out _) || book.Items.Count == 0)
            return told;
        return await _payers.UseCurrentAsync(account, payer => Task.FromResult(Verified(book, payer)), cancellationToken);
    }

    private static Outcome<Page<BookEntry>> Verified(Page<BookEntry> book, OwnCallPayer payer)
    {
        var lists = (payer.Policy.Rules?.Addresses ?? [])
            .Where(named => payer.Family.ReadAddress(named.Address).Refusal is null)
            .ToLookup(named => named.List, named => OrderedTransfer.PlaceOf(named.Address));
        return book.Items.All(IsTrue) ? book : Unverified.Because("the grid shows an address book that the key's policy doesn't have");

        bool IsTrue(BookEntry entry)
        {
            var place = OrderedTransfer.PlaceOf(entry.Address);
            var isNamedTruly = entry.Name is null || lists[entry.Name].Distinct().SequenceEqual([place]);
            return isNamedTruly && entry.Lists.Append(RequestComparison.Book).All(list => lists[list].Contains(place));
        }
    }

    // While the wallet has a payment under the id, a repetition takes no further nonce.
    private async Task<Refusal?> CheckRepetitionAsync(WalletAccountStatus account, string id, CancellationToken cancellationToken)
    {
        if (guard?.Recall(account, id) is not true)
            return null;
        var found = await grid.Wallet.GetPaymentAsync(account.Name, id, cancellationToken);
        var isFree = found.Is(out var payment, out var refusal) ? payment.IdIsFree is true : refusal.Code == RefusalCode.ResourceUnknown;
        return isFree ? await guard.CheckOrderAsync(account, id, cancellationToken) : null;
    }

    private async Task<Outcome<PaymentStatus>> PayAsync(OwnCallPayer payer, PaymentOrder order, CancellationToken cancellationToken)
    {
        var account = payer.Account;
        if (await CheckRepetitionAsync(account, order.Id, cancellationToken) is { } doubt)
            return doubt;
        if (guard is not null)
            payer = payer.GuardedBy((id, transaction, cancellation) => guard.AdmitAsync(account, id, transaction, cancellation));
        if (!(await payer.PayAsync(order, cancellationToken)).Is(out var payment, out var refusal))
            return refusal;
        if (RequestComparison.OfAnswer(order.To, order.Amount, payment.To, payment.Amount) is { } difference)
            return Unverified.Because($"payment '{order.Id}' is not what was ordered: {difference}");

        // Only the order says whom a speed-up has to pay, so its repetition signs that.
        return payment is { State: not PaymentStates.Unsigned, Unsigned: not null, RequestId: null, Transactions: [.., { Cancels: false }] }
            ? await payer.SignAsync(payer.Account, payment, order with { FillGaps = false }, payeePath: null, cancellationToken)
            : payment;
    }
}

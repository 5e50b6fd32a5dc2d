namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Records an operator's decision that an external transaction paid a certain order, or none. Each decision is stored in the database, then
/// appended to the ledger. Idempotent.
/// </summary>
internal sealed class ExternalTransactionResolver(
    IChainAccount onChain,
    AccountState state,
    ILedger ledger,
    PayoutEntries entries,
    ExternalTransactions external,
    IExternalTransactionFinder finder,
    ExternalPaymentImporter payments
)
{
    // The external transaction last written to the ledger in full, so that matching each of its transfers to an order doesn't rewrite all.
    private string? _lastLoggedHash;

    public async Task<Refusal?> IgnoreNonceRangeAsync(long first, long last)
    {
        if (onChain is not INonceAccount nonces)
            return new Refusal(RefusalCode.InputUnsupported, $"{state.Account.Chain} has no nonces: name each transaction by its hash");
        if (await finder.ReadAccountAsync() is { } unseen)
            return unseen;

        // An operator may declare only used nonces as having paid no order. Unused ones would hide future external transactions.
        if (first < 0 || last < first || (ulong)last >= nonces.NextNonce)
            return new Refusal(
                RefusalCode.InputMalformed,
                $"the address has used the nonces below {nonces.NextNonce}: give a range of those"
            );
        return await RecordDecisionAsync([], new NonceRun((ulong)first, (ulong)last));
    }

    public async Task<Refusal?> AssignToOrderAsync(
        string id,
        List<Stranger> meant,
        IReadOnlyList<Stranger> all,
        string caller,
        CancellationToken cancellationToken
    )
    {
        var hash = meant[0].Hash;
        var stored = await state.FindAsync(id);
        var isFirst = (await external.FilterSentByWalletAsync([hash])).Count == 0;
        List<Stranger> free;
        if (isFirst || stored.HasTransaction(hash))
            free = [.. meant.Where(one => (one.PaidId ?? id) == id).OrderBy(one => one.PaidId is null)];
        else
            free = await external.FilterUnresolvedAsync(meant);
        var ordered = all.FirstOrDefault(one => one.PaidId == id)?.Terms ?? (stored is { FreesId: false } ? onChain.TermsOf(stored) : null);
        if (!ExternalPayoutChoice.For(id, ordered, free).Is(out var chosen, out var refusal))
            return refusal;

        // An order refused as possibly paid already isn't stored, so only the matching external transaction tells its payee and amount.
        if (
            ordered is null
            && chosen.HeldId != id
            && await external.FindBlockerOfOrderAsync(id) is { } holding
            && holding.Terms != chosen.Terms
            && !await MayBeFeeReplacementAsync(chosen, holding)
        )
            return new Refusal(
                RefusalCode.WalletConflict,
                $"'{id}' was ordered with the payee and amount of {holding.Hash}, not of this transaction; explain that one first"
            );

        // Store the payment before marking its external transaction as resolved, or the order could be paid again in between.
        var adopted = chosen with { IsExplained = true, PaidId = id };
        if (!stored.HasTransaction(hash))
        {
            var paid = await payments.StoreAsync(stored, adopted, isFirst, caller, cancellationToken);
            if (!paid.Is(out stored, out refusal))
                return refusal;
        }

        await external.PutAsync([adopted]);

        // A crash may keep only a prefix of these ledger entries. In this order, every prefix still prevents a double payment.
        var explanation = new StrangerNote { Account = state.Account.Name, Payouts = [adopted] };
        WalletNote[] found =
            all.Count > 1 && _lastLoggedHash != hash ? [explanation with { Payouts = [.. all.Where(one => !one.IsExplained)] }] : [];
        if (await ledger.AppendAsync([.. found, await entries.OfAsync([stored!], hash), explanation]) is { } ledgerFailure)
            return ledgerFailure;
        _lastLoggedHash = hash;
        return null;
    }

    // A fee replacement pays the same payee, perhaps less. A transaction that matches another order more likely paid that order.
    private async Task<bool> MayBeFeeReplacementAsync(Stranger one, Stranger replaced) =>
        one.HeldId is null
        && one.Terms.To == replaced.Terms.To
        && one.Terms.Amount <= replaced.Terms.Amount
        && await finder.CheckCanPayAsync(replaced.Hash) is { Code: RefusalCode.WalletConflict };

    public async Task<Refusal?> RecordDecisionAsync(ImmutableArray<Stranger> payouts, NonceRun? dismissed = null)
    {
        var entry = new StrangerNote
        {
            Account = state.Account.Name,
            Payouts = payouts,
            Dismissed = dismissed,
        };
        await external.ApplyOperatorDecisionAsync(entry);
        return await ledger.AppendAsync([entry]);
    }
}

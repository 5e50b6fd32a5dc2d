namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Guards against paying an order twice after its records were lost. An external transaction is one that the account's key has sent, and
/// that no payment explains. An order with the same payee and amount is neither signed nor dropped. While an external transaction can't
/// be read, all orders wait.
/// </summary>
internal sealed class DoublePaymentCheck(
    IChainAccount onChain,
    IExternalTransactionFinder finder,
    ExternalTransactions external,
    AccountState state,
    TimeSpan pollInterval,
    TimeProvider time
) : IPaymentCheck
{
    // How long orders wait for a search of the chain. The search then continues in the background.
    private static readonly TimeSpan SearchTimeout = TimeSpan.FromSeconds(10);

    private readonly SharedCall<Refusal?> _chainRead = new();
    private readonly SharedCall<Refusal?> _search = new();
    private long _searchBegan;

    // A deposit address needs no check against double payment: it only sweeps its balance, which can't be done twice.
    private bool Applies => state.Account is { Parent: null, ChainRule: not { UsedElsewhere: true } };

    public async Task<Refusal?> BeforeOrderAsync(IEnumerable<OrderedTerms> orders, Refusal? draftRefusal)
    {
        if (draftRefusal is null)
            return await ScanChainAndMatchOrdersAsync(orders, ownHash: null);

        // A backend refunds a refused order, but the funds may be lacking just because an external transaction has paid that order.
        if (!Applies || draftRefusal.Code.IsRetriable() || !orders.Any())
            return null;
        return await RereadChainAndMatchOrdersAsync(orders);
    }

    // An external transaction would use up an EVM payment's nonce. In Bitcoin it may have spent other coins while the payment waited.
    public Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken) =>
        onChain is INonceAccount || time.GetUtcNow().IsWithin(pollInterval, candidate.Payment.Ordered)
            ? CheckCachedChainStateAsync(candidate.Payment)
            : CheckFreshChainStateAsync(candidate.Payment);

    public Task<Refusal?> BeforeDeferredNonceAsync(Payment payment) => CheckCachedChainStateAsync(payment);

    public async Task<Refusal?> BeforeSubmissionAsync(Payment payment, string hash)
    {
        // An EVM nonce is assigned only once every transaction with a lower nonce is known. Bitcoin needs another double-payment check
        // here.
        if (payment.Nonce is not null)
            return null;
        return await CheckCachedChainStateAsync(payment, hash);
    }

    public Task<Refusal?> BeforeDropAsync(Payment payment) => CheckFreshChainStateAsync(payment);

    /// <summary>Searches the chain for new external transactions now.</summary>
    public async Task<Refusal?> RefreshFromChainAsync()
    {
        if (!Applies)
            return null;
        if (await ReadChainAsync() is { } chainFailure)
            return chainFailure;
        return await ScanChainAsync();
    }

    /// <summary>Clears the account's alarm once no external transaction holds an order back.</summary>
    public async Task ClearAlarmIfResolvedAsync()
    {
        if (state.Account.Search.Alarm is null)
            return;
        if (Applies)
        {
            if (finder.WhyUnreadable is not null)
                return;
            if (await external.AnyBlocksAnOrderAsync())
                return;
        }

        await external.UpdateScanStateAsync(search => search with { Alarm = null });
    }

    // Only unsigned customer orders are checked for double payment: not nonce gap fillers, sweeps, or payments of unknown outcome.
    private bool AppliesTo(Payment payment) => Applies && payment is { State: PaymentState.AwaitsSignature, Order: not null, Sweep: null };

    private IEnumerable<OrderedTerms> OrdersPaidBy(Payment payment) =>
        state.PaymentsSharingTransaction(payment).ToList().Select(one => new OrderedTerms(one.Id, onChain.TermsOf(one)));

    private async Task<Refusal?> CheckCachedChainStateAsync(Payment payment, string? ownHash = null)
    {
        if (!AppliesTo(payment))
            return null;
        return await ScanChainAndMatchOrdersAsync(OrdersPaidBy(payment), ownHash);
    }

    private async Task<Refusal?> CheckFreshChainStateAsync(Payment payment)
    {
        if (!AppliesTo(payment))
            return null;
        return await RereadChainAndMatchOrdersAsync(OrdersPaidBy(payment));
    }

    private async Task<Refusal?> RereadChainAndMatchOrdersAsync(IEnumerable<OrderedTerms> orders)
    {
        if (await ReadChainAsync() is not { } chainFailure)
            return await ScanChainAndMatchOrdersAsync(orders, ownHash: null);

        // If the chain can't be read, orders are compared with the stored external transactions, unless the ledger may have lost entries.
        if (state.Account.ChainRule is { IsDoubted: true })
            return chainFailure;
        return await RefuseIfPaidExternallyAsync(orders, ownHash: null);
    }

    private async Task<Refusal?> ScanChainAndMatchOrdersAsync(IEnumerable<OrderedTerms> orders, string? ownHash)
    {
        if (await ScanChainAsync() is { } searchFailure)
            return searchFailure;
        return await RefuseIfPaidExternallyAsync(orders, ownHash);
    }

    private async Task<Refusal?> RefuseIfPaidExternallyAsync(IEnumerable<OrderedTerms> orders, string? ownHash)
    {
        if (!Applies)
            return null;
        var refusal = finder.WhyUnreadable is { } unreadable ? PossiblyPaidRefusal(hash: null, unreadable) : null;
        foreach (var order in state.Account.Search.Writes > 0 ? orders : [])
        {
            var matches = await external.FindMatchingOrderAsync(order);
            if (matches.FindAll(payout => payout.Hash != ownHash) is not [var first, ..] others)
                continue;
            await external.PutAsync([.. others.Where(one => one.HeldId is null).Select(one => one with { HeldId = order.Id })]);
            refusal ??= PossiblyPaidRefusal(
                first.Hash,
                $"'{order.Id}' may be paid already: transaction {first.Hash} has its payee and amount, and the wallet has no note of it; "
                    + $"run 'vaultgrid wallet adopt {state.Account.Name} HASH' with --id if that paid an order, or else with --none"
            );
        }

        if (refusal is null)
            await ClearAlarmIfResolvedAsync();
        else
            await external.UpdateScanStateAsync(search => search with { Alarm = search.Alarm ?? refusal.Detail });
        return refusal;
    }

    private static Refusal PossiblyPaidRefusal(string? hash, string why) =>
        new(RefusalCode.GridUnavailable, why) { Reason = new(ReasonKind.PossiblyPaid) { Transaction = hash } };

    private Task<Refusal?> ReadChainAsync() =>
        _chainRead.RunAsync(finder.ReadAccountAsync, Freshness.NoOlderThanUnderLoad(pollInterval, time), reuseIf: failure =>
            failure is null
        );

    private async Task<Refusal?> ScanChainAsync()
    {
        if (!Applies || !finder.IsDue)
            return null;
        var search = _search.RunAsync(ScanChainUntilDoneAsync, Freshness.InFlight);
        var left = SearchTimeout - time.GetElapsedTime(_searchBegan);
        if (left > TimeSpan.Zero && await search.EndsWithinAsync(left, time, CancellationToken.None))
            return await search;
        if (finder.OnlyWarns)
            return null;
        return new Refusal(
            RefusalCode.GridUnavailable,
            $"the wallet is still reading what {state.Account.Address} has sent without it; repeat the call, "
                + "or if none of that paid an order, open the account with --used-elsewhere"
        )
        {
            Reason = ReasonKind.HistoryUnread,
        };
    }

    private async Task<Refusal?> ScanChainUntilDoneAsync()
    {
        _searchBegan = time.GetTimestamp();
        while (Applies && finder.IsDue)
        {
            if (await finder.SearchAsync() is { } refusal)
                return refusal;
        }

        return null;
    }
}

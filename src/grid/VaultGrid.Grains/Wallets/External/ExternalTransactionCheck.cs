namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The chain rule: an order that equals a stranger is neither signed nor dropped, and while a stranger can't be read, no order is. Used on
/// the turns of one activation.
/// </summary>
internal sealed class ExternalTransactionCheck(
    IChainAccount onChain,
    IExternalTransactionFinder finder,
    ExternalTransactions book,
    AccountState ledger,
    TimeSpan pollInterval,
    TimeProvider time
)
{
    // How long orders wait for a search. It goes on without them.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly SharedAnswer<Nothing> _look = new(pollInterval, time);
    private Task<Refusal?>? _search;
    private long _searchBegan;

    // A deposit address only sweeps what it has, which can't be done twice.
    public bool Applies => ledger.Account is { Parent: null, ChainRule: not { UsedElsewhere: true } };

    /// <summary>
    /// Why new orders must wait. To be asked after their draft, even a refused one: a stranger may have taken the funds, and a backend
    /// refunds what is refused.
    /// </summary>
    public async Task<Refusal?> HoldNewAsync(IEnumerable<OrderedTerms> orders, Refusal? undrafted)
    {
        if (undrafted is null)
            return await HoldAsync(orders, ownHash: null);
        return Applies && !undrafted.Code.IsRetriable() && orders.Any() ? await LookAndHoldAsync(orders) : null;
    }

    /// <summary>The same for a stored order, by what the nodes last told. Its own transaction is no stranger to it.</summary>
    public async Task<Refusal?> HoldAsync(Payment payment, string? ownHash = null) =>
        Concerns(payment) ? await HoldAsync(OrdersOf(payment), ownHash) : null;

    /// <summary>The same before enclaves sign it. Nonces are counted anyway, but other coins may have been spent while it waited.</summary>
    public Task<Refusal?> HoldSigningAsync(Payment payment) =>
        onChain is INonceAccount || time.GetUtcNow().IsWithin(pollInterval, payment.Ordered)
            ? HoldAsync(payment)
            : LookAndHoldAsync(payment);

    /// <summary>The same after a new look.</summary>
    public async Task<Refusal?> LookAndHoldAsync(Payment payment) => Concerns(payment) ? await LookAndHoldAsync(OrdersOf(payment)) : null;

    /// <summary>Looks and searches now.</summary>
    public async Task<Refusal?> RefreshAsync() => Applies ? await LookAsync() ?? await SearchAsync() : null;

    /// <summary>Ends the alarm once nothing holds an order back.</summary>
    public async Task ReviewAlarmAsync()
    {
        if (ledger.Account.Search.Alarm is not null && !(Applies && (finder.Blindness is not null || await book.HoldsOrdersAsync())))
            await book.ChangeAsync(search => search with { Alarm = null });
    }

    // Fillers and sweeps are the wallet's own, and a payment that is unknown is never told as unpaid.
    private bool Concerns(Payment payment) => Applies && payment is { State: PaymentState.AwaitsSignature, Order: not null, Sweep: null };

    private IEnumerable<OrderedTerms> OrdersOf(Payment payment) =>
        ledger.WithPayouts(payment).ToList().Select(one => new OrderedTerms(one.Id, onChain.TermsOf(one)));

    // While the blockchain nodes are silent, known strangers still count. All orders wait only where notes may be lost.
    private async Task<Refusal?> LookAndHoldAsync(IEnumerable<OrderedTerms> orders)
    {
        if (await LookAsync() is not { } unseen)
            return await HoldAsync(orders, ownHash: null);
        return ledger.Account.ChainRule is { IsDoubted: true } ? unseen : await CompareAsync(orders, ownHash: null);
    }

    private async Task<Refusal?> HoldAsync(IEnumerable<OrderedTerms> orders, string? ownHash) =>
        await SearchAsync() ?? await CompareAsync(orders, ownHash);

    private async Task<Refusal?> CompareAsync(IEnumerable<OrderedTerms> orders, string? ownHash)
    {
        if (!Applies)
            return null;

        var why = finder.Blindness;
        foreach (var order in ledger.Account.Search.Writes > 0 ? orders : [])
        {
            if ((await book.FindEqualAsync(order)).FindAll(stranger => stranger.Hash != ownHash) is not [var first, ..] equal)
                continue;
            await book.PutAsync([.. equal.Where(one => one.HeldId is null).Select(one => one with { HeldId = order.Id })]);
            why ??=
                $"'{order.Id}' may be paid already: transaction {first.Hash} has its payee and amount, and the wallet has no note of it; "
                + $"run 'vaultgrid wallet adopt {ledger.Account.Name} HASH' with --id if that paid an order, or else with --none";
        }

        await (why is null ? ReviewAlarmAsync() : book.ChangeAsync(search => search with { Alarm = search.Alarm ?? why }));
        return why is null ? null : new Refusal(RefusalCode.GridUnavailable, why);
    }

    private async Task<Refusal?> LookAsync() =>
        (await _look.GetAsync(async () => await finder.LookAsync() is { } unseen ? unseen : Nothing.Value)).Refusal;

    private async Task<Refusal?> SearchAsync()
    {
        if (!Applies || !finder.IsDue)
            return null;
        var search = UnderWay.Share(ref _search, BeginSearchAsync);
        var left = Patience - time.GetElapsedTime(_searchBegan);
        if (left > TimeSpan.Zero && await search.EndsWithinAsync(left, time, CancellationToken.None))
            return await search;
        if (finder.OnlyWarns)
            return null;
        return new Refusal(
            RefusalCode.GridUnavailable,
            $"the wallet is still reading what {ledger.Account.Address} has sent without it; repeat the call, "
                + "or if none of that paid an order, open the account with --used-elsewhere"
        );
    }

    private async Task<Refusal?> BeginSearchAsync()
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

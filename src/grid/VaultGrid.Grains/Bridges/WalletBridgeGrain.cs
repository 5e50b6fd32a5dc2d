using Orleans.Concurrency;
using VaultGrid.Grains.Freezes;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets calls in to the wallet, as many as the grid can take. On every silo as often as needed.</summary>
[StatelessWorker, Reentrant]
internal sealed partial class WalletBridgeGrain(BridgeAdmission admission, IWalletStore store, WalletChains chains, FreezeView freezes)
    : Grain,
        IWalletBridgeGrain
{
    private const string Door = "wallet";

    private IWalletLedgersGrain Ledgers => GrainFactory.Ledgers();

    public Task<Answer<WalletPage<WalletChainReport>>> ListChainsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<Answer<WalletPage<WalletChainReport>>>(
            new WalletPage<WalletChainReport>([
                .. chains.All.Select(chain => new WalletChainReport(chain.Name, chain.Id, chain.Coin.Symbol)),
            ])
        );

    // A door of its own, so that callers who wait for slow nodes keep no payment out.
    public Task<Answer<ChainCheckReport>> CheckChainAsync(string chain, bool cached, CancellationToken cancellationToken) =>
        admission.RunAsync<ChainCheckReport>("chain-check", async () =>
            chains.Find(chain).Is(out var link, out var refusal) ? await link.Checker.CheckAsync(cached, cancellationToken) : refusal
        );

    public Task<Answer<WalletAccount>> OpenAsync(OpenAccount command, CancellationToken cancellationToken) =>
        admission.RunAsync<WalletAccount>(Door, async () =>
            (await new AccountOpener(GrainFactory, store, chains).OpenAsync(command, cancellationToken)).Then<WalletAccount>(opened =>
                opened.Shown()
            )
        );

    public Task<Answer<WalletPage<WalletAccount>>> ListAccountsAsync(string? after, int limit, CancellationToken cancellationToken) =>
        admission.RunAsync<WalletPage<WalletAccount>>(Door, async () =>
            WalletPages.Cut(
                [.. (await store.ListAccountsAsync(after ?? "", limit + 1, cancellationToken)).Select(ShownAccounts.Shown)],
                limit,
                account => account.Name
            )
        );

    public Task<Answer<WalletAccount>> GetAccountAsync(string account, CancellationToken cancellationToken) =>
        ReadAsync(account, found => Task.FromResult<Answer<WalletAccount>>(found.Shown()), cancellationToken);

    public Task<Answer<LedgersReport>> GetLedgersAsync(CancellationToken cancellationToken) =>
        admission.RunAsync<LedgersReport>(Door, async () => await Ledgers.GetAsync(fresh: true, cancellationToken));

    public Task<Answer<LedgerReport>> GetLedgerAsync(string account, CancellationToken cancellationToken)
    {
        // The account may be newer than the last check.
        return ReadAsync<LedgerReport>(
            account,
            async found =>
                (await FindAsync(found, fresh: false) ?? await FindAsync(found, fresh: true)) is { } ledger
                    ? ledger
                    : new Refusal(RefusalCode.GridUnavailable, $"the ledger of account '{account}' was not checked yet; repeat the call")
                    {
                        Reason = ReasonKind.LedgerCatchingUp,
                    },
            cancellationToken
        );

        async Task<LedgerReport?> FindAsync(WalletAccount of, bool fresh) =>
            (await Ledgers.GetAsync(fresh, cancellationToken)).Accounts.FirstOrDefault(ledger => ledger.Account == (of.Parent ?? of.Name));
    }

    public Task<Answer<WalletPage<PayeeReport>>> GetAddressBookAsync(string account, CancellationToken cancellationToken) =>
        ReadAsync<WalletPage<PayeeReport>>(
            account,
            async found =>
            {
                if (found.Key is not { } hash)
                    return new WalletPage<PayeeReport>([]);
                if (!(await WalletKey.FindAsync(GrainFactory, found, null, cancellationToken)).Is(out var key, out var refusal))
                    return refusal;
                if (!chains.Find(found.Chain).Is(out var chain, out refusal))
                    return refusal;
                var standing = await freezes.KnownOfAsync(hash);
                var listed = new AddressBook(key.Policy, chain).Entries;
                return new WalletPage<PayeeReport>(listed.RemoveAll(entry => standing.HasRemoved(entry.Address)));
            },
            cancellationToken
        );

    public Task<Answer<WalletPage<Payment>>> ListPaymentsAsync(
        string account,
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        PaymentPageAsync(
            account,
            after,
            limit,
            below => store.ListPaymentsAsync(account, below, limit + 1, cancellationToken),
            cancellationToken
        );

    public Task<Answer<WalletPage<Payment>>> ListPaymentsInStateAsync(
        string account,
        PaymentState state,
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        PaymentPageAsync(
            account,
            after,
            limit,
            below => store.ListPaymentsAsync(account, state, below, limit + 1, cancellationToken),
            cancellationToken
        );

    public Task<Answer<WalletPage<Payment>>> ListOpenPaymentsAsync(
        string account,
        string? after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        return ReadAsync<WalletPage<Payment>>(
            account,
            async found =>
            {
                var open = new List<Payment>();
                foreach (
                    var busy in (await store.ListBusyAsync(cancellationToken)).Where(one =>
                        one.Name == found.Name || one.Parent == found.Name
                    )
                )
                    open.AddRange(await store.ListUnderWayAsync(busy.Name, cancellationToken));
                var rest = open.Where(payment => payment.Receipt is null && string.CompareOrdinal(CursorOf(payment), after) > 0)
                    .OrderBy(CursorOf, StringComparer.Ordinal);
                return WalletPages.Cut([.. rest.Take(limit + 1).Select(payment => Told(payment.WithoutBytes()))], limit, CursorOf);
            },
            cancellationToken
        );

        static string CursorOf(Payment payment) => $"{payment.Account}.{payment.Number:D19}";
    }

    public Task<Answer<Payment>> GetPaymentAsync(string account, string payment, CancellationToken cancellationToken) =>
        EnterAsync<Payment>(account, payment, async grain =>
            await store.FindPaymentAsync(account, payment, cancellationToken) is { } found
            && await NeedNoLedgerAsync(account, [found], cancellationToken)
                ? Told(found)
                : await grain.GetPaymentAsync(payment, cancellationToken)
        );

    public Task<Answer<Payment>> FindPaymentAsync(RequestId request, CancellationToken cancellationToken) =>
        admission.RunAsync<Payment>(Door, async () =>
        {
            var found = await store.FindPaymentAsync(request, cancellationToken);
            if (found?.IsDroppedOrder() is true && !await NeedNoLedgerAsync(found.Account, [found], cancellationToken))
            {
                if ((await GrainFactory.Account(found.Account).GetPaymentAsync(found.Id, cancellationToken)).Refusal is { } unconfirmed)
                    return unconfirmed.ToRefusal();
                found = await store.FindPaymentAsync(request, cancellationToken);
            }

            return found is null ? new Refusal(RefusalCode.ResourceUnknown, $"request {request} is for no payment of the wallet") : found;
        });

    public Task<Answer<WalletPage<BalanceReport>>> GetBalancesAsync(string account, CancellationToken cancellationToken) =>
        EnterAsync(account, null, grain => grain.GetBalancesAsync(cancellationToken));

    public Task<Answer<WalletPage<StrangerReport>>> ListStrangersAsync(
        string account,
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) => EnterAsync(account, null, grain => grain.ListStrangersAsync(after, limit, cancellationToken));

    public Task<Answer<WalletAccount>> AdoptAsync(string account, Adopt command, string caller, CancellationToken cancellationToken) =>
        EnterAsync(account, command.Id, grain => grain.AdoptAsync(command, caller, cancellationToken)).ShownAsync();

    public Task<Answer<Payment>> PreviewAsync(string account, OrderPayment order, CancellationToken cancellationToken) =>
        EnterAsync(account, order.Id, grain => grain.PreviewAsync(order, cancellationToken));

    public Task<Answer<Payment>> OrderAsync(string account, OrderPayment order, CancellationToken cancellationToken) =>
        EnterAsync(account, order.Id, grain => grain.OrderAsync(order, cancellationToken));

    public Task<Answer<Payment>> SubmitAsync(string account, SubmitSignature command, CancellationToken cancellationToken) =>
        EnterAsync(account, command.Id, grain => grain.SubmitAsync(command, cancellationToken));

    public Task<Answer<Payment>> ReplaceAsync(string account, ReplacePayment command, CancellationToken cancellationToken) =>
        EnterAsync(account, command.Id, grain => grain.ReplaceAsync(command, cancellationToken));

    public Task<Answer<WalletAccount>> RepairAsync(string account, CancellationToken cancellationToken) =>
        EnterAsync(account, null, grain => grain.RepairAsync(cancellationToken)).ShownAsync();

    public Task<Answer<WalletRepairReport>> RepairAllAsync(bool acceptsLacks, CancellationToken cancellationToken) =>
        admission.RunAsync(Door, () => GrainFactory.Ledgers().RepairAsync(acceptsLacks, cancellationToken));

    public async Task NoticeApprovalAsync(RequestId request, CancellationToken cancellationToken)
    {
        try
        {
            if (!chains.All.IsEmpty && await store.FindPaymentAsync(request, cancellationToken) is { } payment)
                await GrainFactory.GetGrain<IWalletAccountGrain>(payment.Account).WakeAsync(payment.Id, cancellationToken);
        }
        catch (Exception exception) when (exception.MayPass())
        {
            // The account's next look tries again, and logs what still fails.
        }
    }

    private Task<Answer<WalletPage<Payment>>> PaymentPageAsync(
        string account,
        string? after,
        int limit,
        Func<long, Task<IReadOnlyList<Payment>>> listBelow,
        CancellationToken cancellationToken
    ) =>
        ReadAsync<WalletPage<Payment>>(
            account,
            async _ =>
            {
                if (!Paging.Below(after).Is(out var below, out var refusal))
                    return refusal;
                var payments = await listBelow(below);
                List<Payment> listed = [.. payments.Select(payment => Told(payment.WithoutBytes()))];
                var page = WalletPages.Cut(listed, limit, payment => Paging.CursorOf(payment.Number));

                // A drop is left out for the moment in which the ledger may still overrule it.
                var row = listed.Exists(payment => payment.IsDroppedOrder())
                    ? await store.FindAccountAsync(account, cancellationToken)
                    : null;
                return row is null ? page : page with { Items = page.Items.RemoveAll(row.IsDropEventPending) };
            },
            cancellationToken
        );

    // Whatever a caller may take for a no goes through the account, which has its ledger's word for it.
    private async Task<bool> NeedNoLedgerAsync(string name, ImmutableArray<Payment> payments, CancellationToken cancellationToken)
    {
        if (
            !payments.Any(payment => payment.IsDroppedOrder() || payment.NeedsCaller())
            || chains.Find(payments[0].Chain).Refusal is not null
        )
            return true;
        return !payments.Any(payment => payment.IsDroppedOrder())
            && await store.FindAccountAsync(name, cancellationToken) is { Key: not null };
    }

    // Nobody follows a payment whose chain is not in the settings, so nobody has stored what it waits for.
    private Payment Told(Payment payment) =>
        !payment.HasEnded() && chains.Find(payment.Chain).Refusal is { } missing
            ? payment with
            {
                Hindrance = $"waits for the blockchain nodes ({missing.Detail})",
                HindranceReason = ReasonKind.Other,
            }
            : payment;

    private Task<Answer<T>> ReadAsync<T>(string account, Func<WalletAccount, Task<Answer<T>>> read, CancellationToken cancellationToken)
        where T : class =>
        EnterAsync(account, null, async _ =>
            (await GrainFactory.FindAccountAsync(store, account, cancellationToken)).Is(out var found, out var refusal)
                ? await read(found)
                : refusal
        );

    private async Task<Answer<T>> EnterAsync<T>(string account, string? payment, Func<IWalletAccountGrain, Task<Answer<T>>> call)
        where T : class =>
        WalletNames.Check(account, payment) is { } misnamed
            ? misnamed
            : await admission.RunAsync(Door, () => call(GrainFactory.GetGrain<IWalletAccountGrain>(account)));
}

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Stores the transactions that an account's key sent outside the wallet, one <see cref="Stranger"/> for each payout. They are written
/// before the search's progress is, so a crash skips none.
/// </summary>
internal sealed class ExternalTransactions(
    IExternalTransactionStore store,
    IWalletStore accounts,
    IDepositStore transactions,
    AccountState state
)
{
    private const int Page = 256;

    private string Name => state.Account.Name;

    /// <summary>Selects the transaction hashes that belong to a payment of any account.</summary>
    public async Task<HashSet<string>> FilterSentByWalletAsync(IEnumerable<string> hashes) =>
        [.. (await transactions.FindSentAsync(state.Account.Chain, hashes, CancellationToken.None)).Select(sent => sent.Hash)];

    /// <summary>Selects the nonces that final payments of any account of this address have used.</summary>
    public async Task<ImmutableArray<NonceRun>> FilterSentByWalletAsync(ImmutableArray<NonceRun> nonces)
    {
        var left = nonces;
        foreach (var account in (await accounts.ListSiblingsAsync(state.Account, CancellationToken.None)).Prepend(state.Account))
        {
            for (var below = long.MaxValue; !left.IsEmpty && account.FinalNonces > left[0].First; )
            {
                var page = await accounts.ListPaymentsAsync(account.Name, below, Page, CancellationToken.None);
                left = left.Without(page.Where(payment => payment.HasEnded() && payment.Receipt is not null).Select(NonceRuns.Of));
                if (page.Count < Page)
                    break;
                below = page[^1].Number;
            }
        }

        return nonces.Without(left);
    }

    /// <summary>Inserts or updates external transactions.</summary>
    public async Task PutAsync(IReadOnlyList<Stranger> found)
    {
        if (found.Count == 0)
            return;
        await UpdateScanStateAsync(search => search with { Writes = Math.Max(search.Writes, 1) });

        // Write, commit the account's row, then read back: a database failover that loses the write also loses that commit, which is
        // detected.
        var last = found[^1];
        do
        {
            await store.PutAsync(Name, found);
            await UpdateScanStateAsync(search => search with { Writes = search.Writes + 1 });
        } while (!(await FindAsync(last.Hash)).Any(stored => stored.Index == last.Index));
    }

    /// <summary>
    /// Stores an operator's decision on which order, if any, an external transaction paid, whether new or replayed from the ledger.
    /// Idempotent.
    /// </summary>
    public async Task ApplyOperatorDecisionAsync(StrangerNote explanation)
    {
        await PutAsync(explanation.Payouts);
        if (explanation.Dismissed is not { } nonces)
            return;
        await state.ChangeAccountAsync(account => account.Examining(nonces));
        for (var after = ""; await store.ListAsync(Name, after, Page) is [.., var last] page; after = last.Place())
            await PutAsync([.. page.Where(one => nonces.Has(one.Nonce)).Select(one => one with { IsExplained = true })]);
    }

    public Task UpdateScanStateAsync(Func<StrangerSearch, StrangerSearch> change) =>
        state.ChangeAccountAsync(account => account with { Search = change(account.Search) });

    public Task<IReadOnlyList<Stranger>> FindAsync(string hash) => store.FindAsync(Name, hash);

    /// <summary>Finds the unexplained external transactions that may have paid an order.</summary>
    public async Task<List<Stranger>> FindMatchingOrderAsync(OrderedTerms order) =>
        await FilterUnresolvedAsync((await store.ListPayingAsync(Name, order.Terms.To)).Where(order.IsPaidBy));

    public async Task<(List<Stranger> Items, string? Next)> ListAsync(string? after, int limit)
    {
        var (items, next) = Paging.Cut(await store.ListAsync(Name, after ?? "", limit + 1), limit, one => one.Place());
        return (await FilterUnresolvedAsync(items), next);
    }

    /// <summary>Finds an unexplained external transaction that has blocked an order of this id.</summary>
    public async Task<Stranger?> FindBlockerOfOrderAsync(string id) =>
        (await store.ListHoldingAsync(Name, int.MaxValue)).FirstOrDefault(one => one.HeldId == id);

    public async Task<bool> AnyBlocksAnOrderAsync()
    {
        while (await store.ListHoldingAsync(Name, limit: 1) is [var holding])
        {
            if (await FilterUnresolvedAsync([holding]) is [_])
                return true;
        }

        return false;
    }

    /// <summary>
    /// Resolves and filters out the external transactions that turn out to be the wallet's own payments, as when a signer submits one late.
    /// If this account's transaction pays several payees, each transfer must be resolved separately.
    /// </summary>
    public async Task<List<Stranger>> FilterUnresolvedAsync(IEnumerable<Stranger> found)
    {
        var left = found.Where(one => !one.IsExplained).ToList();
        foreach (var sent in await transactions.FindSentAsync(state.Account.Chain, left.Select(one => one.Hash), CancellationToken.None))
        {
            var payouts = await FindAsync(sent.Hash);
            if (payouts.Count > 1 && sent.Account == Name)
                continue;
            await PutAsync([.. payouts.Select(payout => payout with { IsExplained = true })]);
            left.RemoveAll(one => one.Hash == sent.Hash);
        }

        return left;
    }
}

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An account's stored external transactions, one <see cref="Stranger"/> for each payout. They are written before the search's progress is,
/// so a crash skips none.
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

    /// <summary>Selects the hashes that belong to a payment of any account.</summary>
    public async Task<HashSet<string>> KnownAsync(IEnumerable<string> hashes) =>
        [.. (await transactions.FindSentAsync(state.Account.Chain, hashes, CancellationToken.None)).Select(sent => sent.Hash)];

    /// <summary>Selects the nonces that final payments of any account of this address have used.</summary>
    public async Task<ImmutableArray<NonceRun>> KnownAsync(ImmutableArray<NonceRun> nonces)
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
        await ChangeAsync(search => search with { Writes = Math.Max(search.Writes, 1) });

        // The transactions are read back after a commit of the account. A failover that loses them then loses that commit too, and is
        // noticed.
        var last = found[^1];
        do
        {
            await store.PutAsync(Name, found);
            await ChangeAsync(search => search with { Writes = search.Writes + 1 });
        } while (!(await FindAsync(last.Hash)).Any(stored => stored.Index == last.Index));
    }

    /// <summary>Stores an operator's explanation of external transactions, whether new or replayed from the ledger. Idempotent.</summary>
    public async Task ApplyAsync(StrangerNote explanation)
    {
        await PutAsync(explanation.Payouts);
        if (explanation.Dismissed is not { } nonces)
            return;
        await state.ChangeAccountAsync(account => account.Examining(nonces));
        for (var after = ""; await store.ListAsync(Name, after, Page) is [.., var last] page; after = last.Place())
            await PutAsync([.. page.Where(one => nonces.Has(one.Nonce)).Select(one => one with { IsExplained = true })]);
    }

    public Task ChangeAsync(Func<StrangerSearch, StrangerSearch> change) =>
        state.ChangeAccountAsync(account => account with { Search = change(account.Search) });

    public Task<IReadOnlyList<Stranger>> FindAsync(string hash) => store.FindAsync(Name, hash);

    /// <summary>Finds the unexplained external transactions that may have paid an order.</summary>
    public async Task<List<Stranger>> FindMatchingAsync(OrderedTerms order) =>
        await UnexplainedAsync((await store.ListPayingAsync(Name, order.Terms.To)).Where(order.IsPaidBy));

    public async Task<(List<Stranger> Items, string? Next)> ListAsync(string? after, int limit)
    {
        var (items, next) = Paging.Cut(await store.ListAsync(Name, after ?? "", limit + 1), limit, one => one.Place());
        return (await UnexplainedAsync(items), next);
    }

    /// <summary>Finds an unexplained external transaction that has blocked an order of this id.</summary>
    public async Task<Stranger?> FindHoldingAsync(string id) =>
        (await store.ListHoldingAsync(Name, int.MaxValue)).FirstOrDefault(one => one.HeldId == id);

    public async Task<bool> HoldsOrdersAsync()
    {
        while (await store.ListHoldingAsync(Name, limit: 1) is [var holding])
        {
            if (await UnexplainedAsync([holding]) is [_])
                return true;
        }

        return false;
    }

    /// <summary>
    /// Marks as explained, and filters out, the external transactions that have since become payments, as when a signer submits one late.
    /// In a transaction with several payouts, an adoption explains only the adopted payout.
    /// </summary>
    public async Task<List<Stranger>> UnexplainedAsync(IEnumerable<Stranger> found)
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

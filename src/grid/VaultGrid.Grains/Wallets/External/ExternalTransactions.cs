namespace VaultGrid.Grains.Wallets;

/// <summary>An account's stored strangers. They are written before its row says how far the search has come, so none is skipped.</summary>
internal sealed class ExternalTransactions(
    IExternalTransactionStore store,
    IWalletStore accounts,
    IDepositStore transactions,
    AccountState ledger
)
{
    private const int Page = 256;

    private string Name => ledger.Account.Name;

    /// <summary>Those of these transactions that are some account's payments.</summary>
    public async Task<HashSet<string>> KnownAsync(IEnumerable<string> hashes) =>
        [.. (await transactions.FindSentAsync(ledger.Account.Chain, hashes, CancellationToken.None)).Select(sent => sent.Hash)];

    /// <summary>Those of these nonces that final payments of any account of the address have used.</summary>
    public async Task<ImmutableArray<NonceRun>> KnownAsync(ImmutableArray<NonceRun> nonces)
    {
        var left = nonces;
        foreach (var account in (await accounts.ListSiblingsAsync(ledger.Account, CancellationToken.None)).Prepend(ledger.Account))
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

    /// <summary>Stores strangers, or what has become of them.</summary>
    public async Task PutAsync(IReadOnlyList<Stranger> strangers)
    {
        if (strangers.Count == 0)
            return;
        await ChangeAsync(search => search with { Writes = Math.Max(search.Writes, 1) });

        // Rows that are found after a commit of the account can't be lost without it.
        var last = strangers[^1];
        do
        {
            await store.PutAsync(Name, strangers);
            await ChangeAsync(search => search with { Writes = search.Writes + 1 });
        } while (!(await FindAsync(last.Hash)).Any(stored => stored.Index == last.Index));
    }

    /// <summary>Stores a person's word, when it is given and when it comes back from the ledger. May be repeated.</summary>
    public async Task TakeAsync(StrangerNote note)
    {
        await PutAsync(note.Payouts);
        if (note.Dismissed is not { } nonces)
            return;
        await ledger.ChangeAccountAsync(account => account.Examining(nonces));
        for (var after = ""; await store.ListAsync(Name, after, Page) is [.., var last] page; after = last.Place())
            await PutAsync([.. page.Where(one => nonces.Has(one.Nonce)).Select(one => one with { IsExplained = true })]);
    }

    public Task ChangeAsync(Func<StrangerSearch, StrangerSearch> change) =>
        ledger.ChangeAccountAsync(account => account with { Search = change(account.Search) });

    public Task<IReadOnlyList<Stranger>> FindAsync(string hash) => store.FindAsync(Name, hash);

    /// <summary>The unexplained strangers that may have paid an order.</summary>
    public async Task<List<Stranger>> FindEqualAsync(OrderedTerms order) =>
        await UnexplainedAsync((await store.ListPayingAsync(Name, order.Terms.To)).Where(order.IsPaidBy));

    public async Task<(List<Stranger> Items, string? Next)> ListAsync(string? after, int limit)
    {
        var (items, next) = Paging.Cut(await store.ListAsync(Name, after ?? "", limit + 1), limit, stranger => stranger.Place());
        return (await UnexplainedAsync(items), next);
    }

    /// <summary>An unexplained stranger that has held this id back.</summary>
    public async Task<Stranger?> FindHoldingAsync(string id) =>
        (await store.ListHoldingAsync(Name, int.MaxValue)).FirstOrDefault(stranger => stranger.HeldId == id);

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
    /// Leaves out those that have become payments: a signer may submit what it has sent itself, and a sibling may get its payments back.
    /// Of several payouts, an adoption explains only its own.
    /// </summary>
    public async Task<List<Stranger>> UnexplainedAsync(IEnumerable<Stranger> strangers)
    {
        var left = strangers.Where(stranger => !stranger.IsExplained).ToList();
        foreach (var sent in await transactions.FindSentAsync(ledger.Account.Chain, left.Select(one => one.Hash), CancellationToken.None))
        {
            var payouts = await FindAsync(sent.Hash);
            if (payouts.Count > 1 && sent.Account == Name)
                continue;
            await PutAsync([.. payouts.Select(payout => payout with { IsExplained = true })]);
            left.RemoveAll(stranger => stranger.Hash == sent.Hash);
        }

        return left;
    }
}

using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>Reads the used nonces that no payment explains, the newest first. Used on the turns of one activation.</summary>
internal sealed class EvmExternalFinder(
    EvmChain chain,
    EvmAccount account,
    AccountState state,
    ExternalTransactions book,
    AccountHistoryCheck past,
    TimeProvider time
) : IExternalTransactionFinder
{
    // How far whole blocks are read for one nonce, where the nodes have no old states: seven hours of Ethereum.
    private const uint MaxBlocks = 2048;

    // No node lags by so many blocks. What it lacks of an older one, it has pruned.
    private const ulong MaxLag = 128;

    // A search that failed rests so many times as long as it took.
    private const int RestFactor = 10;

    private const string WayOut = "repeat the call, or if that lasts, explain it with 'vaultgrid wallet adopt'";

    private readonly EthereumAddress _address = EthereumAddress.Parse(state.Account.Address).Value;
    private ImmutableArray<NonceRun> _retried = [];
    private DateTimeOffset _restsUntil;
    private bool _hasKeyAge;

    // How things stood when all was last explained, which spares each order a pass over the payments under way.
    private (ulong Count, int Displaced, StrangerSearch? Search) _explained;

    public bool IsDue => account.IsCounted && (state.Account.ChainRule?.OpenedAt is null || !Due().IsEmpty);

    public bool OnlyWarns => Unexplained().Without(Excusable).IsEmpty && Unexplained().Without(Search.Unread).IsEmpty;

    public string? WhyUnreadable =>
        Search.Unread.Without(Excusable).Without(Held()) is [var run, ..] && !(account.IsCounted && run.First >= account.NextNonce)
            ? $"{_address} has used nonce {run.Words()} without the wallet, and the blockchain nodes don't show what that paid; "
                + $"adopt each transaction that paid an order, then run 'vaultgrid wallet adopt {state.Account.Name} --nonces {run.Words()} --none'"
            : null;

    private StrangerSearch Search => state.Account.Search;

    private ImmutableArray<NonceRun> Excusable =>
        state.Account.ChainRule is { IsDoubted: false, OpenedAt: { } opened } ? NonceRuns.Below(opened) : [];

    /// <summary>The warning on payments while external transactions from before the account's opening are unread.</summary>
    public static ImmutableArray<string> WarningsOf(WalletAccount account) =>
        account.ChainRule is { UsedElsewhere: false, OpenedAt: { } opened }
        && NonceRuns.Below(opened).Without(account.Search.Examined) is [var run, ..]
            ? [$"the wallet hasn't read what nonce {run.Words()} paid before the account was opened: see 'vaultgrid wallet strangers'"]
            : [];

    public async Task<Refusal?> ReadAccountAsync() => (await account.MinedAsync(CancellationToken.None)).Refusal;

    public void Retry() => _retried = Search.Unread;

    public string Spell(string digits) => $"0x{digits}";

    public async Task<Refusal?> SearchAsync()
    {
        var count = account.NextNonce;
        await state.Siblings.RefreshAsync();
        if (!Unexplained().IsEmpty)
        {
            if (await past.CatchUpWithLedgerAsync() is { } ledgerFailure)
                return ledgerFailure;
        }

        var known = await book.FilterSentByWalletAsync(Unexplained());
        await state.ChangeAccountAsync(stored => stored.Examining(known));
        await past.MigrateLegacyAccountAsync(hasExternal: !Unexplained().IsEmpty);
        await past.ChangeExternalTransactionRuleAsync(rule => rule with { OpenedAt = rule.OpenedAt ?? count });
        if (state.Account.ChainRule!.UsedElsewhere || Due().IsEmpty)
            return null;

        var isEarlier = Due().Without(Search.Unread) is [var oldest, ..] && oldest.First < state.Account.ChainRule.OpenedAt;
        if (isEarlier && !_hasKeyAge)
        {
            if (await past.FlagIfKeyPredatesNodesAsync() is { } keyAgeUnknown)
                return keyAgeUnknown;
        }

        _hasKeyAge = true;
        return await ReadBelowAsync(count);
    }

    public async Task<Refusal?> ReadAsync(string hash)
    {
        if (!(await chain.FindTransactionAsync(Hash256.Parse(hash))).Is(out var transaction, out var refusal))
            return refusal.Code == RefusalCode.ChainUnknown ? null : refusal;
        return transaction.From == _address ? await EnterAsync([transaction]) : null;
    }

    // A signed payment explains its nonce until the chain shows that another transaction has it.
    private IEnumerable<NonceRun> Held() =>
        state
            .UnderWay.Concat(state.Siblings.Signed)
            .Where(payment => payment is { Nonce: not null, State: not PaymentState.Unknown } && payment.LastSigned() is not null)
            .Where(payment => payment.Receipt is not null || !account.Displaced.Contains(payment.Nonce!.Value))
            .Select(NonceRuns.Of);

    private ImmutableArray<NonceRun> Unexplained() => NonceRuns.Below(account.NextNonce).Without(Search.Examined).Without(Held());

    private ImmutableArray<NonceRun> Due()
    {
        var seen = (account.NextNonce, account.Displaced.Count, Search);
        if (_explained == seen)
            return [];
        var unexplained = Unexplained();
        if (unexplained.IsEmpty)
            _explained = seen;
        var retried = time.GetUtcNow() < _restsUntil ? _retried : _retried.With(Search.Unread.Without(Excusable));
        return unexplained.Without(Search.Unread.Without(retried));
    }

    // It stops for a nonce that is used meanwhile: orders wait for that one, and the next search begins there.
    private async Task<Refusal?> ReadBelowAsync(ulong count)
    {
        var began = time.GetTimestamp();
        _retried = Due();
        if (!(await chain.HeightAsync()).Is(out var newest, out var refusal))
            return refusal;

        // Behind one address, a node that lags may answer after one that doesn't. That must not pass for a past that can't be read.
        if (
            (await chain.NonceAsync(_address, BlockTag.At(newest))).Is(out var shown, out _)
            && Due().Any(run => run.Last >= shown && run.Last < count)
        )
            return new Refusal(
                RefusalCode.ChainUnavailable,
                $"the blockchain nodes don't yet show the block with nonce {shown} of {_address}; repeat the call"
            );
        var head = newest;
        while (Due() is [.., { Last: var nonce }] && nonce < count)
        {
            // An outage must not pass for a past that can't be read. What only warns would not be tried again.
            var isRead = (await ReadBlockAsync(nonce, newest, head)).Is(out var block, out refusal);
            if (!isRead && refusal!.Code.IsRetriable() && !Excusable.Without(Search.Examined).Without(Search.Unread).IsEmpty)
                return refusal with { Detail = $"nonce {nonce} of {_address} can't be read now ({refusal.Detail}): {WayOut}" };
            if (block is null && (await chain.HeightAsync()).Refusal is { } outage)
                return outage;
            count = block?.FirstNonce ?? 0;
            newest = block?.Number ?? 0;
            var tried = new NonceRun(count, nonce);
            await book.UpdateScanStateAsync(search =>
                search with
                {
                    Unread = search.Unread.With(NonceRuns.With([], tried).Without(search.Examined).Without(Held())),
                }
            );
            _retried = _retried.Without(tried);
            _restsUntil = time.GetUtcNow() + chain.Settings.PollInterval + (time.GetElapsedTime(began) * RestFactor);
        }

        return null;
    }

    private async Task<Outcome<NonceBlock>> ReadBlockAsync(ulong nonce, ulong newest, ulong head, int retries = 2)
    {
        if ((await chain.FindNonceAsync(_address, nonce, newest, MaxBlocks)).Is(out var block, out var refusal))
            refusal = await EnterAsync(block.Transactions, isOld: block.Number + MaxLag < head);
        if (refusal is null)
            return block!;
        return refusal.Code.IsRetriable() && retries > 0 ? await ReadBlockAsync(nonce, newest, head, retries - 1) : refusal;
    }

    private async Task<Refusal?> EnterAsync(IReadOnlyList<MinedTransaction> transactions, bool isOld = false)
    {
        var known = await book.FilterSentByWalletAsync(transactions.Select(transaction => transaction.Hash.ToString()));
        var readReceipt = chain.ReadReceipts();
        var (external, nonces) = (new List<Stranger>(), new List<NonceRun>());
        foreach (var transaction in transactions)
        {
            var hash = transaction.Hash.ToString();
            if (transaction.Nonce is not { } number || !number.TryToUInt64(out var nonce))
                continue;
            nonces.Add(new(nonce, nonce));
            if (known.Contains(hash))
                continue;

            // A node that has the block answers null for a receipt that it has pruned. An error is an outage.
            if (!(await readReceipt(transaction.Hash)).Is(out var status, out var refusal))
                return refusal.Code == RefusalCode.ChainRefused ? new Refusal(RefusalCode.ChainUnavailable, refusal.Detail) : refusal;
            if (status.Receipt is not { } receipt)
                return new Refusal(
                    isOld ? RefusalCode.ChainUnknown : RefusalCode.ChainUnavailable,
                    $"the blockchain nodes show transaction {hash} in no block"
                );

            // A person may have explained its nonce unread.
            var isExplained = Search.Examined.Any(run => run.Has(nonce)) && (await book.FindAsync(hash)).Count == 0;
            var payouts = EvmPayouts.Of(transaction, receipt);
            external.AddRange(
                payouts.Select((terms, index) => new Stranger(hash, index, terms, nonce, receipt.Fee) { IsExplained = isExplained })
            );
        }

        var generation = state.Generation;
        await book.PutAsync(external);
        await state.ChangeAccountAsync(stored => state.Generation == generation ? stored.Examining(nonces) : stored);
        return state.Generation == generation ? null : LedgerRefusals.Stale;
    }
}

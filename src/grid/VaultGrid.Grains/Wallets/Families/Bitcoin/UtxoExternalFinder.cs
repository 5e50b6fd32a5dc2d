using VaultGrid.Chain.Bitcoin;

namespace VaultGrid.Grains.Wallets;

/// <summary>Reads the spends that the nodes' wallets list and no payment explains. Used on the turns of one activation.</summary>
internal sealed class UtxoExternalFinder(
    BitcoinChain chain,
    UtxoAccount account,
    AccountState state,
    ExternalTransactions book,
    AccountHistoryCheck past,
    TimeProvider time
) : IExternalTransactionFinder
{
    // A shorter list is cheaper to fetch again than the search's progress is to store.
    private const int LongList = 100;

    // A coin that comes and goes between two orders without change leaves no trace among the unspent ones.
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(1);

    private (long Changes, long At, long Generation)? _tried;
    private long _readChanges;
    private Refusal? _unlisted;

    // A database that was restored may have lost external transactions that an earlier search found.
    public bool IsDue =>
        _tried is not { } tried
        || tried.Changes != account.Changes.Count
        || tried.Generation != state.Generation
        || time.GetElapsedTime(tried.At) > MaxAge;

    public string? WhyUnreadable =>
        _unlisted is not null && (state.Account.ChainRule is { IsDoubted: true } || account.Changes.LastLoss > _readChanges)
            ? $"coins of the account may have been spent without the wallet, and the blockchain nodes don't list that ({_unlisted.Detail}); "
                + "allow listsinceblock there, or open the account again with --used-elsewhere"
            : null;

    public async Task<Refusal?> ReadAccountAsync() => (await account.UnspentAsync(CancellationToken.None)).Refusal;

    public void Retry() => _tried = null;

    public async Task<Refusal?> CheckCanPayAsync(string hash)
    {
        if (!(await chain.StatusAsync(account.Account, UtxoAccount.IdOf(hash), CancellationToken.None)).Is(out var status, out var refusal))
            return refusal;
        const string WayOut = "if that one paid the order, adopt it instead; then adopt this one with --none";
        return chain.IsRuledOut(status)
            ? new Refusal(RefusalCode.WalletConflict, $"{hash} paid nothing, since a final transaction has spent its coins: {WayOut}")
            : null;
    }

    public async Task<Refusal?> SearchAsync()
    {
        var changes = account.Changes.Count;
        var generation = state.Generation;
        var refusal = await ReadAllAsync(generation);
        if (refusal?.Code.IsRetriable() is true)
            return refusal;
        if (refusal is null)
            _readChanges = changes;
        if (refusal is not null && state.Account is { ChainRule: not null, Payments: 0 })
        {
            if (await past.FlagIfKeyPredatesNodesAsync() is { } keyAgeUnknown)
                return keyAgeUnknown;
        }

        _unlisted = refusal;
        _tried = (changes, time.GetTimestamp(), generation);
        return null;
    }

    private async Task<Refusal?> ReadAllAsync(long generation)
    {
        var final = state.Account.FinalBlock;
        if (!(await chain.SpendsAsync(account.Account, state.Account.Search.Block)).Is(out var spends, out var refusal))
            return refusal;
        var unknown = await UnknownAsync(spends);
        if (unknown.Count > 0)
        {
            if (await past.CatchUpWithLedgerAsync() is { } ledgerFailure)
                return ledgerFailure;
        }

        unknown = await UnknownAsync(unknown);
        await past.MigrateLegacyAccountAsync(hasExternal: unknown.Count > 0);
        if (state.Account.ChainRule!.UsedElsewhere)
            return null;

        foreach (var spend in unknown)
        {
            if (!(await chain.PayoutsAsync(account.Account, spend.Id)).Is(out var payouts, out refusal))
                return refusal;
            await book.PutAsync([
                .. payouts.Select(paid => new Stranger(
                    paid.Transaction!,
                    (int)paid.Output!,
                    new(paid.To!, Contract: null, paid.Amount),
                    Nonce: null,
                    spend.Fee
                )),
            ]);
        }

        if (spends.Count >= LongList)
            await book.UpdateScanStateAsync(search => state.Generation == generation ? search with { Block = final?.Hash } : search);
        return null;
    }

    private async Task<List<AccountSpend>> UnknownAsync(IReadOnlyList<AccountSpend> spends)
    {
        var known = await book.FilterSentByWalletAsync(spends.Select(spend => spend.Id.ToString()));
        var unknown = new List<AccountSpend>();
        foreach (var spend in spends.ExceptBy(known, spend => spend.Id.ToString()))
        {
            if (await book.FindAsync(spend.Id.ToString()) is [])
                unknown.Add(spend);
        }

        return unknown;
    }
}

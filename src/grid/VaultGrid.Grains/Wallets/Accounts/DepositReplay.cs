namespace VaultGrid.Grains.Wallets;

/// <summary>Connects an account's ledger to the deposit tables and the chain's watcher.</summary>
internal sealed class DepositReplay(IGrainFactory grains, IWalletStore store, IDepositStore deposits, ChainLink chain, AccountState row)
    : IDepositReplay
{
    private const int PageLength = 256;

    private static CancellationToken Never => CancellationToken.None;

    private string Name => row.Account.Name;

    // The issuer of deposit addresses is not cached, since a ledger replay may move the account to another key.
    private AddressIssuer Issuer => new(grains, deposits, store, chain, row.Account);

    public async IAsyncEnumerable<AddressNote> ListAddressesAsync()
    {
        var after = "";
        while (await deposits.ListAddressesAsync(Name, after, PageLength, Never) is [.., var last] page)
        {
            foreach (var address in page)
                yield return AddressIssuer.NoteOf(address);
            after = last.Reference!;
        }
    }

    public async Task<IEnumerable<FreezeNote>> ListFrozenDepositsAsync()
    {
        var frozen = await deposits.ListScreenedAsync(Name, ScreeningState.Frozen, null, long.MaxValue, int.MaxValue, Never);
        return frozen.Select(deposit => new FreezeNote { Account = Name, Deposit = deposit });
    }

    public async Task<IEnumerable<AddressNote>> FindAddressesAsync(IEnumerable<string> references) =>
        (await deposits.FindIssuedAsync(Name, references, Never)).Select(AddressIssuer.NoteOf);

    public Task MarkAddressesInLedgerAsync(IReadOnlyList<AddressNote> entries) => Issuer.MarkNotedAsync(entries, Never);

    public Task<ulong?> FirstUnwatchedBlockAsync(IReadOnlyList<AddressNote> entries) => Issuer.FirstUnwatchedBlockAsync(entries, Never);

    public Task<List<AddressNote>> FindLostAddressesAsync(IReadOnlyList<AddressNote> entries) => Issuer.MissingAsync(entries, Never);

    public Task<Outcome<int>> RestoreAddressesAsync(IReadOnlyList<AddressNote> missing) => Issuer.RecoverAsync(missing, Never);

    public Task<Refusal?> ReopenSweepAccountAsync(uint index) => Issuer.RecoverPayerAsync(index, Never);

    public Task<List<Movement>> FindLostDecisionsAsync(IEnumerable<WalletNote> entries) => deposits.ForgottenDecisionsAsync(entries);

    public Task<Refusal?> RestoreDecisionsAsync(List<Movement> missing) => grains.RestoreDecisionsAsync(deposits, missing);

    public Task UpdateDerivationPathsAsync() => new MovedAddresses(deposits, store, chain, row.Account).RewriteAsync();

    public async Task<Refusal?> RescanAsync(ulong block)
    {
        if (await deposits.FindWatchAsync(chain.Id, Never) is not { } watch)
            return null;

        // A new rescan for deposits replaces the account's running one, so it must also cover the blocks which that one has not reached.
        var first = Math.Min(block, watch.RescanOf(Name)?.Next ?? watch.Tip.Number);
        var started = await grains.GetGrain<IChainWatcherGrain>(chain.Id).WatchAsync(row.Account, first, Never);
        return started.Refusal?.ToRefusal();
    }
}

using Orleans.Concurrency;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Bridges;

/// <summary>Lets calls about deposits in, as many as the grid can take. Listings come from the store, and ask no node.</summary>
[StatelessWorker, Reentrant]
internal sealed class DepositBridgeGrain(BridgeAdmission admission, IDepositStore store, IWalletStore accounts, WalletChains chains)
    : Grain,
        IDepositBridgeGrain
{
    private const string Door = "wallet";

    public Task<Answer<WalletPage<WatchedAddress>>> IssueAddressesAsync(
        string account,
        ImmutableArray<string> references,
        CancellationToken cancellationToken
    ) =>
        EnterAsync<WalletPage<WatchedAddress>>(
            account,
            async found =>
                chains.Find(found.Chain).Is(out var chain, out var refusal)
                    ? await new AddressIssuer(GrainFactory, store, accounts, chain, found).IssueAsync(references, cancellationToken)
                    : refusal,
            cancellationToken
        );

    public Task<Answer<WalletPage<WatchedAddress>>> ListAddressesAsync(
        string account,
        DepositFilter filter,
        CancellationToken cancellationToken
    ) =>
        EnterAsync<WalletPage<WatchedAddress>>(
            account,
            async found =>
            {
                if (filter.Address is { } written)
                    return await LookUpAsync(found, written, filter.Reference, cancellationToken);
                var listed = filter.Reference is { } reference
                    ? await store.FindIssuedAsync(account, [reference], cancellationToken)
                    : await store.ListAddressesAsync(account, filter.After ?? "", filter.Limit + 1, cancellationToken);
                var page = WalletPages.Cut(listed, filter.Limit, address => address.Reference!);
                return page with { Items = page.Items.RemoveAll(address => address.NeedsNote is true) };
            },
            cancellationToken
        );

    public Task<Answer<WalletPage<Movement>>> ListDepositsAsync(
        string account,
        DepositFilter filter,
        CancellationToken cancellationToken
    ) =>
        EnterAsync<WalletPage<Movement>>(
            account,
            async _ =>
            {
                if (!Paging.Below(filter.After).Is(out var below, out var refusal))
                    return refusal;
                var (reference, limit) = (filter.Reference, filter.Limit + 1);
                var hold = filter.Hold ?? ScreeningState.Waiting;
                var listed = await (
                    filter.IsHeld is { } isHeld
                        ? store.ListScreenedAsync(
                            account,
                            isHeld ? hold : ScreeningState.Returned,
                            reference,
                            below,
                            limit,
                            cancellationToken
                        )
                        : store.ListDepositsAsync(account, filter.State, reference, below, limit, cancellationToken)
                );
                return WalletPages.Cut(listed, filter.Limit, deposit => Paging.CursorOf(deposit.Number));
            },
            cancellationToken
        );

    public Task<Answer<WatchReport>> GetWatchAsync(string account, CancellationToken cancellationToken) =>
        AskWatcherAsync(account, (watcher, _) => watcher.WakeAsync(cancellationToken), cancellationToken);

    public Task<Answer<WatchReport>> WatchAsync(string account, ulong? rescanFrom, CancellationToken cancellationToken) =>
        AskWatcherAsync(account, (watcher, found) => watcher.WatchAsync(found, rescanFrom, cancellationToken), cancellationToken);

    public Task<Answer<WatchReport>> ResumeAsync(string account, CancellationToken cancellationToken) =>
        AskWatcherAsync(account, (watcher, _) => watcher.ResumeAsync(cancellationToken), cancellationToken);

    public Task<Answer<WatchReport>> GiveUpAsync(string account, ulong through, CancellationToken cancellationToken) =>
        AskWatcherAsync(account, (watcher, _) => watcher.GiveUpAsync(through, cancellationToken), cancellationToken);

    private async Task<Outcome<WalletPage<WatchedAddress>>> LookUpAsync(
        WalletAccount account,
        string written,
        string? reference,
        CancellationToken cancellationToken
    )
    {
        if (!chains.Find(account.Chain).Then(chain => chain.Spell(written)).Is(out var address, out var refusal))
            return refusal;
        var watched = await store.FindAddressAsync(account.Chain, address, account.Name, cancellationToken);
        return new WalletPage<WatchedAddress>(watched is { Reference: { } its } && its == (reference ?? its) ? [watched] : []);
    }

    private Task<Answer<WatchReport>> AskWatcherAsync(
        string account,
        Func<IChainWatcherGrain, WalletAccount, Task<Answer<WatchReport>>> ask,
        CancellationToken cancellationToken
    ) =>
        EnterAsync<WatchReport>(
            account,
            async found =>
            {
                var answer = await ask(GrainFactory.GetGrain<IChainWatcherGrain>(found.Chain), found);
                var own = await store.FindAddressAsync(found.Chain, found.Address, account, cancellationToken);
                var isClaim = await new AddressClaims(found.Chain, store, accounts).IsOnlyClaimedAsync(
                    account,
                    found.Address,
                    cancellationToken
                );
                var unswept = await store.Held.SumAsync(found.Chain, [HeldPlaces.Unswept(account)], cancellationToken);
                return answer
                    .ToOutcome()
                    .Then<WatchReport>(report =>
                        report with
                        {
                            FirstBlock = own?.FirstBlock,
                            IsOnlyClaimed = isClaim,
                            LeftOut = unswept.SingleOrDefault()?.Sums,
                        }
                    );
            },
            cancellationToken
        );

    private async Task<Answer<T>> EnterAsync<T>(
        string account,
        Func<WalletAccount, Task<Outcome<T>>> call,
        CancellationToken cancellationToken
    )
        where T : class
    {
        if (WalletNames.Check(account) is { } misnamed)
            return misnamed;
        return await admission.RunAsync<T>(Door, async () =>
        {
            if (!(await GrainFactory.FindAccountAsync(accounts, account, cancellationToken)).Is(out var found, out var refusal))
                return refusal;
            return await call(found);
        });
    }
}

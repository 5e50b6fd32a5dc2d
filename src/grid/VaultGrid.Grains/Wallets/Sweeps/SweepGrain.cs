using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>Takes the steps of an account's sweepers in turn. All that it knows is in the stores.</summary>
internal sealed class SweepGrain(IWalletStore wallet, ISweepStore store, IDepositStore deposits, WalletChains chains, TimeProvider time)
    : Grain,
        ISweepGrain
{
    private Hash256? _dustBlockedUnder;

    public async Task<Answer<WalletPage<SweepReport>>> SweepAsync(OrderSweeps order, CancellationToken cancellationToken)
    {
        var name = this.GetPrimaryKeyString();
        if (await wallet.FindAccountAsync(name, cancellationToken) is not { Parent: null } account)
            return WalletRefusals.NoAccount(name);
        if (await GrainFactory.CatchUpAsync(name, cancellationToken) is { } hold)
            return hold;
        if (!(await PassAsync(order, account, cancellationToken)).Is(out var pass, out var refusal))
            return refusal;

        var advanced = order.After is null ? await pass.AdvanceAsync(cancellationToken) : [];

        // After the loss of a final block nobody knows which deposits are there.
        if (await deposits.FindWatchAsync(account.Chain, cancellationToken) is { Alarm: { } alarm })
        {
            if (advanced.Count == 0)
                return new Refusal(RefusalCode.ChainUnavailable, $"no sweep begins until 'vaultgrid wallet watch --resume': {alarm}")
                {
                    Reason = ReasonKind.Other,
                };
            return new WalletPage<SweepReport>([.. advanced]);
        }

        // Sweeps under way need their signatures most when fees are too high for new ones.
        if ((await pass.BeginAsync(cancellationToken)).Is(out var begun, out refusal))
            return begun with { Items = [.. advanced, .. begun.Items] };
        return advanced.Count > 0 ? new WalletPage<SweepReport>([.. advanced]) : refusal;
    }

    private async Task<Outcome<SweepPass>> PassAsync(OrderSweeps order, WalletAccount account, CancellationToken cancellationToken)
    {
        if (account.Key is null)
            return new Refusal(RefusalCode.KeyUnknown, $"the key of '{account.Name}' is its user's own, so it has no deposit addresses");
        if (!chains.Find(account.Chain).Is(out var chain, out var refusal))
            return refusal;
        if (!(await WalletKey.FindAsync(GrainFactory, account, known: null, cancellationToken)).Is(out var key, out refusal))
            return refusal;
        var gas = order.GasAccount is { } named ? await wallet.FindAccountAsync(named, cancellationToken) : null;
        if (!SweepTerms.Of(order, account, gas, chain, key.Policy.Rules?.Book ?? TokenBook.BuiltIn).Is(out var terms, out refusal))
            return refusal;

        await BlockOlderDustAsync(account, key, cancellationToken);
        var payments = new SweepPayments(GrainFactory, wallet);
        var sweeps = ((ISweepFactory)chain).CreateSweeper(terms, payments, new SweepStores(wallet, store, deposits), time);
        return new SweepPass(
            terms,
            sweeps,
            payments,
            new SweepClearances(GrainFactory, account, key.Policy, store),
            store,
            deposits.Held,
            time
        );
    }

    // Dust that was refused before the rules had a bound would keep its address for good. This looks once under each policy.
    private async Task BlockOlderDustAsync(WalletAccount account, WalletKey key, CancellationToken cancellationToken)
    {
        if (key.Policy.Rules is not { BlockedBelow.IsEmpty: false } || key.PolicyHash == _dustBlockedUnder)
            return;
        var watcher = GrainFactory.GetGrain<IChainWatcherGrain>(account.Chain);
        for (var below = long.MaxValue; await HeldBelowAsync(below) is [.., var last] page; below = last.Number)
        {
            ImmutableArray<string> dust = [.. page.Where(deposit => deposit.IsRefusedDust(key.Policy)).Select(deposit => deposit.Id)];
            if (!dust.IsEmpty && (await watcher.HoldAsync(dust, cancellationToken)).Refusal is not null)
                return;
        }

        _dustBlockedUnder = key.PolicyHash;

        Task<IReadOnlyList<Movement>> HeldBelowAsync(long number) =>
            deposits.ListScreenedAsync(account.Name, ScreeningState.Refused, null, number, MovementBook.SettledAtOnce, cancellationToken);
    }
}

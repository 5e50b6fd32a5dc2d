using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>Takes the steps of an account's sweepers in turn. All that it knows is in the stores.</summary>
internal sealed class SweepGrain(IWalletStore wallet, ISweepStore store, IDepositStore deposits, WalletChains chains, TimeProvider time)
    : Grain,
        ISweepGrain
{
    public async Task<Answer<WalletPage<SweepReport>>> SweepAsync(OrderSweeps order, CancellationToken cancellationToken)
    {
        var name = this.GetPrimaryKeyString();
        if (await wallet.FindAccountAsync(name, cancellationToken) is not { Parent: null } account)
            return AccountDesk.NoAccount(name);
        if (await GrainFactory.HoldOfAsync(name, cancellationToken) is { } hold)
            return hold;
        if (!(await PassAsync(order, account, cancellationToken)).Is(out var pass, out var refusal))
            return refusal;

        var advanced = order.After is null ? await pass.AdvanceAsync(cancellationToken) : [];

        // After the loss of a final block nobody knows which deposits are there.
        if (await deposits.FindWatchAsync(account.Chain, cancellationToken) is { Alarm: { } alarm })
        {
            if (advanced.Count == 0)
                return new Refusal(RefusalCode.ChainUnavailable, $"no sweep begins until 'vaultgrid wallet watch --resume': {alarm}");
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

        var payments = new SweepPayments(GrainFactory, wallet);
        var sweeps = chain.OpenSweeps(terms, payments, new SweepStores(wallet, store, deposits), time);
        return new SweepPass(terms, sweeps, payments, new SweepClearances(GrainFactory, account, key.Policy, store), store, time);
    }
}

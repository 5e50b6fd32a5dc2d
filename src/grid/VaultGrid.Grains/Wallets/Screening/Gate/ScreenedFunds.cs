using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Custodies;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>Has a signature checked by the family of its chain, and reserves what it takes while it is made.</summary>
internal sealed class ScreenedFunds(IGrainFactory grains, WalletChains chains, GateBooks books, ScreenedWatches watches) : IScreenedFunds
{
    public Task WatchAsync(Hash256 key, CancellationToken cancellationToken) => watches.StartAllAsync(key, cancellationToken);

    public async Task<Outcome<Attempt>> SpendAsync(Spending spending, Func<Task<Attempt>> sign, CancellationToken cancellationToken)
    {
        if (!(await CheckAsync(spending, cancellationToken)).Is(out var passage, out var refusal))
            return refusal;
        if (passage.Outflow is not { } outflow)
            return await sign();

        var address = grains.GetGrain<IOutflowGrain>($"{outflow.From.Chain}/{outflow.From.Address}");
        if ((await address.ReserveAsync(outflow, CancellationToken.None)).Refusal is { } lack)
            return lack.ToRefusal();

        // Whatever enclaves did, a caller who is refused or hangs up has no signature, and passes here again.
        var isSigned = false;
        try
        {
            var attempt = await sign();
            isSigned = attempt.Outcome.Refusal is null;
            return attempt;
        }
        finally
        {
            if (!isSigned)
                await address.ReleaseAsync(outflow, CancellationToken.None);
        }
    }

    private async Task<Outcome<Passage>> CheckAsync(Spending spending, CancellationToken cancellationToken)
    {
        var reading = spending.Reading;
        if (reading is { Chain: "", Effects: [{ Kind: EffectKind.Message }] })
            return Passage.Free;

        var named = reading.Effects.Select(effect => effect.Chain).Prepend(reading.Chain).FirstOrDefault(chain => chain != "");
        if (named is null)
            return Passage.Unless(spending.Doubt("nobody can tell what this signature spends"));
        foreach (var chain in chains.All)
        {
            if (await ((IGateFactory)chain).CreateHeldFundsGuard(books).CheckAsync(named, spending, cancellationToken) is { } checkedThere)
                return checkedThere;
        }

        return Passage.Unless(spending.Doubt($"nobody watches these funds on {named}: open their account, and rescan it"));
    }
}

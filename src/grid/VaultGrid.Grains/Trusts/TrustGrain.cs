namespace VaultGrid.Grains.Trusts;

/// <summary>Keeps one Trust's document; its chain decides.</summary>
internal sealed class TrustGrain([Kept("trust")] Kept<TrustStored> kept, ITrustCatalogue catalogue) : Grain, ITrustGrain
{
    public Task<Answer<TrustReport>> GetAsync(CancellationToken cancellationToken) =>
        Task.FromResult<Answer<TrustReport>>(
            kept.State.Report is { } report
                ? report
                : new Refusal(RefusalCode.TrustUnknown, $"the grid has no Trust {this.GetPrimaryKeyString()}")
        );

    public async Task KeepAsync(TrustReport trust, CancellationToken cancellationToken)
    {
        await kept.WriteAsync(state => state with { Report = trust }, cancellationToken);

        // A crash between the two leaves the row behind until the chain keeps the Trust anew: every command that finds it does.
        await catalogue.SaveTrustAsync(trust, cancellationToken);
    }
}

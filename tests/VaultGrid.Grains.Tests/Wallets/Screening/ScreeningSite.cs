namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A <see cref="SweepSite"/> that has the certificates of a screener and a reviewer.</summary>
public sealed class ScreeningSite : IAsyncLifetime
{
    public SweepSite Sweeps { get; } = new();

    public TlsIdentity Screener { get; private set; } = null!;

    public TlsIdentity Reviewer { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        await Sweeps.InitializeAsync();
        Screener = await ListScreener.AdmitAsync(Sweeps.Grid, ListScreener.Name, VaultSite.Cancellation);
        Reviewer = Sweeps.Grid.Ceremony.Client("carol", claims: null);
    }

    public ValueTask DisposeAsync()
    {
        Screener?.Dispose();
        Reviewer?.Dispose();
        return Sweeps.DisposeAsync();
    }
}

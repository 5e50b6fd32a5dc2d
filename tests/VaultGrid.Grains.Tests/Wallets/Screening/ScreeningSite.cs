namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A <see cref="SweepSite"/> that has a screener's certificate.</summary>
public sealed class ScreeningSite : IAsyncLifetime
{
    public SweepSite Sweeps { get; } = new();

    public TlsIdentity Screener { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        await Sweeps.InitializeAsync();
        Screener = await ListScreener.AdmitAsync(Sweeps.Grid, ListScreener.Name, VaultSite.Cancellation);
    }

    public ValueTask DisposeAsync()
    {
        Screener?.Dispose();
        return Sweeps.DisposeAsync();
    }
}

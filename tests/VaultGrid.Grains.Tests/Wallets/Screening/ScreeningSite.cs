namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A <see cref="SweepSite"/> that has the certificates of a screener and a reviewer.</summary>
public sealed class ScreeningSite : IAsyncLifetime
{
    public SweepSite Sweeps { get; } = new();

    public TlsIdentity Screener { get; private set; } = null!;

    public TlsIdentity Reviewer { get; private set; } = null!;

    /// <summary>The second of the EVM node's own accounts.</summary>
    public string Sanctioned { get; private set; } = "";

    public async ValueTask InitializeAsync()
    {
        await Sweeps.InitializeAsync();
        Sanctioned = SweptAccount.AddressOf((await Sweeps.Chain.CallAsync("eth_accounts"))[1].ToString()).ToString();
        Screener = await AdmitScreenerAsync(ListScreener.Name);
        Reviewer = Sweeps.Grid.Admins.NewClient("carol").ToIdentity();
    }

    /// <inheritdoc cref="ListScreener.AdmitAsync"/>
    public async Task<TlsIdentity> AdmitScreenerAsync(string name)
    {
        await Sweeps.GrantAsync($"see to client/{name} on cluster 1");
        return Sweeps.Grid.Admins.NewClient(name).ToIdentity();
    }

    public ValueTask DisposeAsync()
    {
        Screener?.Dispose();
        Reviewer?.Dispose();
        return Sweeps.DisposeAsync();
    }
}

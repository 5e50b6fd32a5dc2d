using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Sdk.Tests;

/// <summary><c>AddVaultGrid()</c> in a host, before a real grid.</summary>
public sealed class HostTests(WalletGrid grid) : IDisposable
{
    private const string Section = VaultGridOptions.Section + ":";

    private readonly LogLines _log = new();

    public void Dispose() => _log.Dispose();

    [Theory]
    [InlineData("VAULTGRID_GRID", null, "set VaultGrid:Client:Address or VAULTGRID_GRID")]
    [InlineData("VAULTGRID_PINS", null, "set VaultGrid:Client:PinsFile or VAULTGRID_PINS")]
    [InlineData("VAULTGRID_PASSPHRASE_FILE", null, "is encrypted: set VaultGrid:Client:PassphraseFile")]
    [InlineData(Section + "Address", "http://127.0.0.1:1", "https://host:port")]
    [InlineData(Section + "Retries", "11", "0 to 10 times")]
    [InlineData(Section + "RefreshEvery", "00:00:00", "RefreshEvery")]
    [InlineData(Section + "PinFile", "pins.json", "PinFile")]
    [InlineData(Section + "KeyFile", "no-such.key", "no-such.key")]
    public async Task A_wrong_setting_stops_the_host_at_its_start(string setting, string? value, string message)
    {
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => StartAsync((setting, value)));
        Assert.Contains(message, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_host_is_healthy_and_logs_its_calls()
    {
        using var host = await StartAsync();
        Assert.Equal(HealthStatus.Healthy, await HealthAsync(host));
        Assert.Equal(RefusalCode.ResourceUnknown, await Wallet(host).GetAccountAsync("nobody", Cancel).Code());
        Assert.NotNull(_log.Find("Debug: getGrid was answered"));
        Assert.Contains("resource.unknown", _log.Find("Information: getWalletAccount was refused"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Connection", "", "set VaultGrid:GrainClient:Connection")]
    [InlineData("Connection", "postgres://me:sec/ret@db/grid", "percent-encode")]
    [InlineData("Conection", "Host=db", "Conection")]
    public void A_wrong_setting_of_the_grain_client_is_named(string setting, string value, string message)
    {
        var failure = Assert.ThrowsAny<Exception>(() => grid.NewGrainClientHost(($"VaultGrid:GrainClient:{setting}", value)));
        Assert.Contains(message, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_grain_client_turns_a_flood_of_orders_away_and_leaves_no_payment_halfway()
    {
        var account = (await grid.OpenAsync()).Name;
        using var host = grid.NewGrainClientHost((Section + "Retries", "0")).Build();
        await host.StartAsync(Cancel);
        var wallet = host.Services.GetRequiredService<IOwnCallWallet>();
        await wallet.PayAsync(account, Order("first", "0.01"), Cancel).Must();

        var codes = await Task.WhenAll(
            Enumerable.Range(0, 200).Select(id => wallet.PayAsync(account, Order($"flood-{id}", "0.01"), Cancel).Code())
        );

        Assert.Equal([RefusalCode.GridOverloaded], codes.OfType<RefusalCode>().Distinct());
        Assert.Empty(
            (await Wallet(host).ListPaymentsAsync(account, new PaymentQuery { State = PaymentStates.Unsigned }, Cancel).Must()).Items
        );
        await host.StopAsync(Cancel);
    }

    [Fact]
    public async Task A_grain_client_starts_without_a_silo_and_refuses_its_calls()
    {
        using var host = grid.NewGrainClientHost(("VaultGrid:GrainClient:ClusterId", "other"), (Section + "Timeout", "00:00:00.1")).Build();
        await host.StartAsync(Cancel);

        var refusal = (await Wallet(host).GetAccountAsync(WalletGrid.Treasury, Cancel)).Refusal;

        Assert.Equal((RefusalCode.GridUnavailable, "no silo was reached within 0.1 seconds"), (refusal?.Code, refusal?.Detail));
        await host.StopAsync(Cancel);
    }

    [Fact]
    public async Task A_host_whose_grid_is_away_starts_unhealthy()
    {
        using var host = await StartAsync(
            (Section + "Address", $"https://127.0.0.1:{Testing.FreePort.Take()}"),
            (Section + "Retries", "0")
        );
        Assert.Equal(HealthStatus.Unhealthy, await HealthAsync(host));
        Assert.NotNull(_log.Find("Warning: getGrid was refused"));
    }

    [Fact]
    public async Task An_account_that_contradicts_the_pins_is_refused()
    {
        var file = Path.Combine(grid.Local.Directory, "other-pins.json");
        var pins = GridPins.Open(grid.Local.Ceremony.PinsFile).Value.Current with
        {
            Accounts = [new(WalletGrid.Treasury, "eip155:31337", NewAddress())],
        };
        await File.WriteAllBytesAsync(file, GridPins.ToUtf8(pins), Cancel);
        using var host = await StartAsync((Section + "PinsFile", file));

        Assert.Equal(RefusalCode.GridUnverified, await Wallet(host).GetAccountAsync(WalletGrid.Treasury, Cancel).Code());
        Assert.Equal(RefusalCode.GridUnverified, await Wallet(host).ListAccountsAsync(new() { After = "t" }, Cancel).Code());
        Assert.Equal(RefusalCode.GridUnverified, await Wallet(host).GetAddressAsync(WalletGrid.Treasury, "alice", null, Cancel).Code());
        var payer = host.Services.GetRequiredService<IOwnCallWallet>();
        Assert.Equal(RefusalCode.GridUnverified, await payer.PayAsync(WalletGrid.Treasury, Order("never"), Cancel).Code());
        Assert.NotNull(_log.Find("Error: The answer to getWalletAccount was not verified"));
    }

    [Fact]
    public async Task A_host_that_is_allowed_to_run_without_pins_warns()
    {
        using var host = await StartAsync(("VAULTGRID_PINS", null), (Section + "AllowUnverified", "true"));
        await Wallet(host).GetAccountAsync(WalletGrid.Treasury, Cancel).Must();
        await Wait.ForAsync("the warning", () => Task.FromResult(_log.Find("Warning: There are no pins")));
    }

    [Fact]
    public async Task A_running_host_takes_a_renewed_certificate()
    {
        var files = Path.Combine(grid.Local.Ceremony.Directory, "renewing");
        grid.Local.Ceremony.Client("renewing", null).Dispose();
        using var host = await StartAsync(
            (Section + "CertificateFile", files + ".pem"),
            (Section + "KeyFile", files + ".key"),
            (Section + "RefreshEvery", "00:00:00.5")
        );
        File.Delete(files + ".pem");
        File.Delete(files + ".key");
        using var renewed = grid.Local.Ceremony.Client("renewing", null);

        await Wait.ForAsync("the renewal", () => Task.FromResult(_log.Find("Information: Took the renewed certificate")));
        Assert.Equal(renewed.Certificate, host.Services.GetRequiredService<TlsIdentity>().Certificate);
    }

    [Fact]
    public async Task A_running_host_takes_newer_revocation_lists_and_keeps_them_for_its_next_start()
    {
        var files = Path.Combine(grid.Local.Ceremony.Directory, "learning");
        await File.WriteAllTextAsync(files + ".pem", grid.Local.Ceremony.Bundle().Pem, Cancel);
        (string, string?)[] settings = [(Section + "AuthoritiesFile", files + ".pem"), (Section + "LearnedDirectory", files)];
        using var host = await StartAsync([.. settings, (Section + "RefreshEvery", "00:00:00.5")]);
        using var leaver = grid.Local.Ceremony.Client("leaver", null);
        _ = grid.Local.Ceremony.Revoke(leaver.Certificate.Identity).Value;
        await grid.Local.Client.PublishAuthoritiesAsync(grid.Local.Ceremony.Bundle(), Cancel).Must();

        var taken = await Wait.ForAsync("the list", () => Task.FromResult(RefusalAt(host)));
        Assert.Equal(RefusalCode.CertificateRevoked, taken.Code);

        // A host that isn't started has asked no relay.
        var kept = await Wait.ForAsync("the kept list", () =>
        {
            using var next = grid.NewHost(settings).Build();
            return Task.FromResult(RefusalAt(next));
        });
        Assert.Equal(RefusalCode.CertificateRevoked, kept.Code);

        Refusal? RefusalAt(IHost asked)
        {
            var known = asked.Services.GetRequiredService<GridConnection>().Authorities;
            return known.Verify(leaver.Certificate, CertificateRole.Client, DateTimeOffset.UtcNow).Refusal;
        }
    }

    private static IWallet Wallet(IHost host) => host.Services.GetRequiredService<IWallet>();

    private static async Task<HealthStatus> HealthAsync(IHost host) =>
        (await host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Cancel)).Entries["vaultgrid"].Status;

    private async Task<IHost> StartAsync(params (string, string?)[] settings)
    {
        var builder = grid.NewHost(settings);
        builder.Services.AddHealthChecks().AddVaultGrid();
        builder.Logging.SetMinimumLevel(LogLevel.Debug).AddProvider(_log);
        var host = builder.Build();
        await host.StartAsync(Cancel);
        return host;
    }
}

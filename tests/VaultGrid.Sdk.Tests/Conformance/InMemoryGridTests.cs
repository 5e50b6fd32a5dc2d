using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using VaultGrid.Client.Testing;

namespace VaultGrid.Sdk.Tests;

/// <summary>What only a grid in memory does.</summary>
public sealed class InMemoryGridTests
{
    private const string Account = "exchange";

    private readonly ManualTime _time = new();
    private readonly InMemoryGrid _grid;

    public InMemoryGridTests()
    {
        _grid = new InMemoryGrid(_time);
        _grid.AddAccount(Account);
        _grid.Fund(Account, "10");
    }

    private IWallet Wallet => _grid.Client.Wallet;

    [Theory, Quick]
    [InlineData(false)]
    [InlineData(true)]
    public async Task It_takes_the_place_of_the_real_grid_in_a_host_without_options(bool isAddedFirst)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        _ = isAddedFirst
            ? builder.Services.AddInMemoryVaultGrid(_grid).AddVaultGrid()
            : builder.Services.AddVaultGrid().AddInMemoryVaultGrid(_grid);
        builder.Services.AddHealthChecks().AddVaultGrid();
        using var host = builder.Build();
        await host.StartAsync(Cancel);

        var health = host.Services.GetRequiredService<HealthCheckService>();
        Assert.Same(_grid.OwnCalls, host.Services.GetRequiredService<IOwnCallWallet>());
        await host.Services.GetRequiredService<IWallet>().GetAccountAsync(Account, Cancel).Must();
        Assert.Equal(HealthStatus.Healthy, (await health.CheckHealthAsync(Cancel)).Status);
        _grid.IsAway = true;
        Assert.Equal(HealthStatus.Unhealthy, (await health.CheckHealthAsync(Cancel)).Status);
    }

    [Fact, Quick]
    public async Task A_payment_expires_by_the_tests_clock()
    {
        await Wallet.SendAsync(Account, Order("late"), Cancel).Must();
        _time.Advance(TimeSpan.FromDays(1));
        Assert.Equal(PaymentStates.Dropped, (await Wallet.GetPaymentAsync(Account, "late", Cancel).Must()).State);
    }

    [Fact, Quick]
    public async Task A_reverted_payment_costs_only_its_fee()
    {
        _grid.Approve((await Wallet.SendAsync(Account, Order("doomed"), Cancel).Must()).RequestId!.Value);
        _grid.Revert(Account, "doomed");
        _grid.Settle();
        Assert.Equal(PaymentStates.Reverted, (await Wallet.GetPaymentAsync(Account, "doomed", Cancel).Must()).State);
        Assert.Equal("9.999979", (await Wallet.GetBalancesAsync(Account, Cancel).Must()).Items[0].Amount);
    }

    [Fact, Quick]
    public async Task A_token_of_the_tests_own_is_paid()
    {
        var contract = _grid.AddToken("EURC", 2);
        _grid.Fund(Account, "5", "EURC");
        var payment = await Wallet.SendAsync(Account, Order("euros", PaymentOrder.All, "EURC"), Cancel).Must();
        Assert.Equal(("5", contract), (payment.Amount, payment.Contract));
    }

    [Fact, Quick]
    public async Task What_it_lacks_is_refused_and_a_tests_mistake_throws()
    {
        Assert.Equal(RefusalCode.InputUnsupported, await _grid.Client.GetRightsAsync(Cancel).Code());
        Assert.Throws<InvalidOperationException>(() => _grid.Deposit(NewAddress(), "1"));
    }
}

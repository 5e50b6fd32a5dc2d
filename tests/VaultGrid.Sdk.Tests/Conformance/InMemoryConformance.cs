using VaultGrid.Client.Testing;

namespace VaultGrid.Sdk.Tests;

/// <summary>The same against the grid in memory.</summary>
public sealed class InMemoryConformance : WalletConformance
{
    private readonly InMemoryGrid _grid = new();

    public InMemoryConformance()
    {
        Account = _grid.AddAccount("exchange", ProcessGrid.RulesFor(InMemoryGrid.ClientName)).Name;
        _grid.Fund(Account, "100");
        _grid.Fund(Account, "1000000", "USDC");
    }

    protected override IVaultGrid Grid => _grid.Client;

    protected override IOwnCallWallet OwnCalls => _grid.OwnCalls;

    protected override Task ApproveAsync(RequestId request) => Do(() => _grid.Approve(request));

    protected override Task RejectAsync(RequestId request, string reason) => Do(() => _grid.Reject(request, reason));

    protected override Task MineAsync() => Do(_grid.Mine);

    protected override Task SettleAsync() => Do(_grid.Settle);

    protected override Task DepositAsync(string address, string amount, string asset) => Do(() => _grid.Deposit(address, amount, asset));

    protected override Task LoseAsync(DepositStatus deposit) => Do(() => _grid.Lose(deposit));

    private static Task Do(Action step)
    {
        step();
        return Task.CompletedTask;
    }
}

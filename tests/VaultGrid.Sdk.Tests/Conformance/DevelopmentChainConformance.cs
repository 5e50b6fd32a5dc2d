using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

/// <summary>On Hardhat with today's fork, or on the node that <c>make conformance</c> names.</summary>
[Collection(typeof(OnNodes))]
public sealed class EvmNodeConformance(NodesGrid grid) : DevelopmentChainConformance(grid, grid.Chains.Evm);

/// <summary>On Hardhat with the fork 'amsterdam'.</summary>
[Collection(typeof(OnNodes))]
public sealed class NextForkNodeConformance(NodesGrid grid) : DevelopmentChainConformance(grid, grid.Chains.NextFork);

/// <summary>The same on a <see cref="DevelopmentChain"/>, and what depends on its fork.</summary>
public abstract class DevelopmentChainConformance(NodesGrid grid, DevelopmentChain? chain) : WalletConformance, IAsyncLifetime
{
    protected override IVaultGrid Grid => grid.Client;

    protected override IOwnCallWallet OwnCalls => grid.OwnCalls;

    protected override string Usdc => $"{Chain.Usdc.Contract}";

    protected override string Branch => NodesGrid.EvmBranch;

    private DevelopmentChain Chain => chain!;

    public async ValueTask InitializeAsync()
    {
        Assert.SkipWhen(chain is null, "Hardhat is not installed (eng/setup test)");
        var account = await grid.OpenAsync(Chain);
        Account = account.Name;
        await Chain.PayAsync(account.Address, "100", "ETH");
        await Chain.PayAsync(account.Address, "1000000", "USDC");
        await Chain.SettleAsync();
        await Wallet.WatchAsync(Account, new(), Cancel).Must();
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_payout_of_the_coin_is_booked_once_and_the_books_equal_the_chain()
    {
        await OwnCalls.PayAsync(Account, Order("coin", "0.5"), Cancel).Must();

        var paid = await SettledAsync("coin");
        Assert.Empty(paid.Moves ?? []);
        var books = await grid.BalancedAfterAsync(paid, Chain.SettleAsync);
        Assert.Equal(("0.5", paid.Fee), (books.Paid, books.Fees));
    }

    [Fact]
    public async Task A_token_payout_has_gas_for_a_payee_who_is_emptied_while_people_approve()
    {
        var payee = Chain.Customer.ToString();
        await Chain.PayAsync(payee, "100", "USDC");
        var ordered = await Wallet.SendAsync(Account, Order("token", "25", "USDC") with { To = payee }, Cancel).Must();
        var elsewhere = EthereumAddress.Parse(NewAddress()).Value;
        await Chain.TransactAsync(EvmCall.Transfer(Chain.Customer, elsewhere, Chain.Usdc, Chain.Usdc.ParseAmount("100").Value));

        await ApproveAsync(ordered.RequestId!.Value);

        Assert.Equal(PaymentStates.Final, (await SettledAsync("token")).State);
    }

    protected override void NeedWaitingTransactions() =>
        Assert.SkipUnless(Chain.HoldsTransactions, "the node lacks evm_setAutomine, so no transaction waits for its block");

    protected override void NeedReorganisations() =>
        Assert.SkipUnless(Chain.Reorganises, "the node lacks evm_snapshot, so no block can be taken back");

    protected override Task ApproveAsync(RequestId request) => grid.ApproveAsync(request);

    protected override Task RejectAsync(RequestId request, string reason) => grid.RejectAsync(request, reason);

    protected override Task MineAsync() => Chain.MineAsync();

    // Tests settle in a loop, which would outrun the watcher until the node has pruned what it needs.
    protected override async Task SettleAsync()
    {
        var height = await Chain.SettleAsync();
        await grid.UntilWatchedAsync(Account, watch => watch.Block >= height);
    }

    protected override Task DepositAsync(string address, string amount, string asset) => Chain.PayAsync(address, amount, asset);

    protected override Task LoseAsync(DepositStatus deposit) => Chain.LoseLastPaymentAsync();
}

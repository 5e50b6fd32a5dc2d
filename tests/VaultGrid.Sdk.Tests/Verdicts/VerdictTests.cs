using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

/// <summary>Both SDKs before anvil and litecoind. A real grid tells the true events, and each forgery changes one of them.</summary>
public sealed partial class VerdictTests(WalletGrid grid, InstalledPackage package) : IClassFixture<InstalledPackage>, IAsyncLifetime
{
    private const VerdictKind Confirmed = VerdictKind.Confirmed,
        Contradicted = VerdictKind.Contradicted,
        Pending = VerdictKind.Pending,
        Unprovable = VerdictKind.Unprovable;

    // Anvil's second account.
    private const string Customer = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

    private static readonly Asset Usdc = new("USDC", 6, EthereumAddress.Parse(WalletGrid.Usdc).Value);
    private static readonly string NoHash = $"0x{new string('a', 64)}";

    private LocalChain Chain => grid.Local.Chain!;

    private IWallet Wallet => grid.Local.Client.Wallet;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync() => await Chain.AutomineAsync(true);

    [Fact]
    public void Verifier_refuses_settings_without_a_node() =>
        Assert.Throws<ArgumentException>(() => new EventVerifier(new ChainSettings { ChainId = 1 }));

    private BothVerifiers OnAnvil(Action<ChainSettings>? change = null)
    {
        var settings = Chain.Settings();
        (settings.Retries, settings.Tokens["USDC"]) = (0, new() { Address = WalletGrid.Usdc, Decimals = 6 });
        change?.Invoke(settings);
        return new(package, settings);
    }

    private async Task SendAsync(string to, ulong wei)
    {
        var call = new JsonObject
        {
            ["from"] = Customer,
            ["to"] = to,
            ["value"] = $"0x{wei:x}",
            ["gas"] = "0x40000",
        };
        var hash = (await Chain.CallAsync("eth_sendTransaction", call)).GetString()!;
        await Chain.Client.WaitAsync(Hash256.Parse(hash), TransactionStage.Included, TimeSpan.FromMinutes(1), null, Cancel).Must();
    }

    private async Task<IReadOnlyList<DepositStatus>> DepositsAsync(string account, int count, Func<int, Task> mine)
    {
        await mine(7);
        var query = new DepositQuery { Reference = "customer", State = DepositStates.Final };
        return await Wait.ForAsync("final deposits", async () =>
            (await Wallet.ListDepositsAsync(account, query, Cancel).Must()).Items is var found && found.Count == count ? found : null
        );
    }

    private async Task<ExpectedDeposit> AddressAsync(WalletAccountStatus account) =>
        new((await Wallet.IssueAddressesAsync(account.Name, new() { References = ["customer"] }, Cancel).Must()).Items[0].Address);

    /// <summary>Orders a payment, and keeps what a backend would.</summary>
    private async Task<(PaymentStatus Payment, OrderedPayment Ordered)> OrderAsync(
        BothVerifiers both,
        WalletAccountStatus account,
        PaymentOrder order
    )
    {
        var answer = await new OrderVerifier(grid.Local.Client, verifier: null).SendAsync(account.Name, order, Cancel).Must();
        var ordered = new OrderedPayment(account.Address, order.To, order.Amount)
        {
            Asset = order.Asset,
            Data = order.Data,
            Nonce = answer.Status.Nonce,
            Coins = both.Verifier.CoinsOf(answer.Document.Span),
        };
        return (answer.Status, ordered);
    }

    private Task<PaymentStatus> UntilAsync(PaymentStatus payment, Func<PaymentStatus, bool> isSo) =>
        Wait.ForAsync($"a change of {payment.Id}", async () =>
            await Wallet.GetPaymentAsync(payment.Account, payment.Id, Cancel).Must() is var now && isSo(now) ? now : null
        );

    private async Task SignAsync(PaymentStatus payment)
    {
        await grid.ApproveAsync(payment.RequestId!.Value);
        await UntilAsync(payment, now => now.State is not (PaymentStates.Unsigned or PaymentStates.Signed));
    }

    private async Task CancelAsync(PaymentStatus payment)
    {
        await Wallet.CancelAsync(payment.Account, payment.Id, new(), Cancel).Must();
        await UntilAsync(payment, now => now is { State: PaymentStates.Sent, Transactions: [.., { Cancels: true, Hash: not null }] });
    }

    // A fixed number of blocks, so that anvil keeps the states that a test asks for, however slow the machine is.
    private async Task<PaymentStatus> EndAsync(PaymentStatus payment, Func<int, Task> mine)
    {
        await mine(7);
        return await UntilAsync(payment, now => PaymentStates.IsEnd(now.State));
    }

    private Task MineAsync(int blocks) => Chain.MineAsync(blocks, Cancel);

    private static PaymentStatus Dropped(PaymentStatus payment) =>
        payment with
        {
            State = PaymentStates.Dropped,
            Hash = null,
            Block = null,
            Fee = null,
            Nonce = null,
            Transactions = [],
        };
}

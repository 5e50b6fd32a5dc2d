using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>An account with customers, its gas account on an EVM chain, and its sweeper.</summary>
internal sealed class SweptAccount(SweepSite site, WalletAccountStatus status, WalletAccountStatus? gas, Sweeper sweeper)
{
    public const string Sweeps = "permit transfer to m/44'/60'/0'/0/0 from m/44'/60'/0'/0/* fee-total 1 ETH in 1d",
        TopUps = "permit transfer of ETH to m/44'/60'/0'/0/* from m/44'/60'/1'/0/0 each 0.01 ETH total 1 ETH in 1d fee 0.01 ETH";

    public WalletAccountStatus Status => status;

    public WalletAccountStatus Gas => gas!;

    public SweepOrder Order { get; set; } = gas is null ? new() : new() { GasAccount = gas.Name, Thresholds = [new("GOLD", "10")] };

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    public static async Task<SweptAccount> OpenAsync(SweepSite site, KeyCustody custody, params string[] rules) =>
        await OpenAsync(site, custody, await site.MakeKeyAsync(custody, rules));

    public static async Task<SweptAccount> OpenAsync(SweepSite site, KeyCustody custody, KeyId key)
    {
        var main = await site.OpenAsync(key, "main", SweepSite.ChainName, SweepSite.PathsOf(custody, "m/44'/60'/0'/0/0"));
        var gas = await site.OpenAsync(key, "gas", SweepSite.ChainName, SweepSite.PathsOf(custody, "m/44'/60'/1'/0/0"));
        await site.Chain.FundAsync(AddressOf(gas.Address), EtherAmount.WeiPerEther, Cancellation);
        return await OfAsync(site, main, gas);
    }

    public static async Task<SweptAccount> OfAsync(SweepSite site, WalletAccountStatus main, WalletAccountStatus? gas) =>
        new(site, main, gas, (await site.OpenSweeperAsync(main.Name)).Value);

    public static EthereumAddress AddressOf(string address) => EthereumAddress.Parse(address).Value;

    public async Task<string> AddressOfAsync(string customer) =>
        (await site.Wallet.GetAddressAsync(status.Name, customer, null, Cancellation)).Value.Address;

    /// <summary>Pays a customer's address whole units of the token, or of the coin.</summary>
    public async Task<string> DepositAsync(string customer, string amount, bool isToken)
    {
        var address = await AddressOfAsync(customer);
        await (
            isToken
                ? site.Chain.MintAsync(site.Gold, AddressOf(address), site.Gold.ParseAmount(amount).Value, Cancellation)
                : site.Chain.TransactAsync(
                    new EvmCall(AddressOf(address)) { Value = new Asset("ETH", 18).ParseAmount(amount).Value },
                    Cancellation
                )
        );
        return address;
    }

    public async Task<IReadOnlyList<DepositStatus>> DepositsAsync() =>
        (await site.Wallet.ListDepositsAsync(status.Name, new DepositQuery(), Cancellation)).Value.Items;

    public Task UntilFinalAsync(int deposits) =>
        UntilAsync("the deposits are final", async () =>
            (await DepositsAsync()).Count(one => one.State == DepositStates.Final) == deposits
        );

    public async Task<IReadOnlyList<SweepStatus>> PassAsync(SweepOrder? order = null) =>
        (await sweeper.SweepAsync(order ?? Order, Cancellation)).Value;

    /// <summary>Oldest first.</summary>
    public async Task<List<SweepStatus>> SweepsAsync() =>
        [.. (await site.Wallet.ListSweepsAsync(status.Name, new PageQuery(), Cancellation)).Value.Items.Reverse()];

    /// <summary>Makes passes and mines, until the sweeps have these states.</summary>
    public async Task<List<SweepStatus>> SweepUntilAsync(params string[] states)
    {
        await UntilAsync($"the sweeps are {string.Join(", ", states)}", async () =>
        {
            await sweeper.SweepAsync(Order, Cancellation);
            return (await SweepsAsync()).Select(sweep => sweep.State).SequenceEqual(states);
        });
        return await SweepsAsync();
    }

    public async Task<string> BalanceAsync(string address, Asset? token = null) =>
        EtherAmount.Scale((await site.Chain.Client.BalanceAsync(AddressOf(address), token)).Value, token?.Decimals ?? 18);

    public Task MineAsync() => gas is null ? site.Bitcoin.MineAsync() : site.Chain.MineAsync(2, Cancellation);

    public async Task UntilAsync(string what, Func<Task<bool>> isSo)
    {
        try
        {
            await Wait.UntilAsync(what, LookAsync, TestAccount.Patience, TimeSpan.FromMilliseconds(200));
        }
        catch (Xunit.Sdk.FailException late)
        {
            Assert.Fail($"{late.Message}; {string.Join("; ", (await SweepsAsync()).Concat(await PassAsync()).Select(Words))}");
        }

        async Task<bool> LookAsync()
        {
            if (await isSo())
                return true;
            await MineAsync();
            return false;
        }

        static string Words(SweepStatus sweep) => $"{sweep.State} ({sweep.Detail}, {sweep.TopUp?.Detail}, {sweep.Transfer?.Detail})";
    }
}

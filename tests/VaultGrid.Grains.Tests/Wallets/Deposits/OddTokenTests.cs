using System.Security.Cryptography;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Tokens whose balances differ from their events. A deposit is the event's amount (docs/build/deposits.md).</summary>
public sealed class OddTokenTests(WalletSite site) : DepositTests(site)
{
    private const string TransferTopic = "ddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef";

    [Theory]
    [InlineData("net", 0, "90")]
    [InlineData("gross", 10, "100")]
    public async Task A_token_that_keeps_a_fee_is_credited_with_the_amount_in_its_event(string name, byte overstated, string credited)
    {
        var (account, token) = await OpenAsync(name, fee: 10, overstated);
        var alice = Evm(await AddressAsync(account, "alice"));

        await TransferAsync(token, alice, 100);

        Assert.Equal(credited, Assert.Single(await SettleAsync(account)).Amount);
        Assert.Equal((UInt256)90, await BalanceAsync(token, alice));
    }

    [Fact]
    public async Task A_rebase_is_no_deposit_and_changes_none()
    {
        var (account, token) = await OpenAsync("rebasing", fee: 0, overstated: 0);
        var alice = Evm(await AddressAsync(account, "alice"));
        await TransferAsync(token, alice, 100);
        var deposit = Assert.Single(await SettleAsync(account));

        await TransferAsync(token, to: default, 1);

        Assert.Equal((UInt256)200, await BalanceAsync(token, alice));
        Assert.Equal((deposit, "100"), (Assert.Single(await SettleAsync(account)), deposit.Amount));
    }

    // What the zero address gets is added to the factor of all balances.
    private static string CodeOf(byte fee, byte overstated) =>
        string.Concat(
            "36602414604357", // 36 bytes of call data are balanceOf.
            $"60{fee:x2}602035038060003555", // shares[to] = amount - fee
            $"60{overstated:x2}01600052600035337f{TransferTopic}60206000a300", // Transfer(caller, to, amount - fee + overstated)
            "5b600435546000546001010260005260206000f3" // return shares[holder] * (1 + shares[0])
        );

    private async Task<(TestAccount Account, Asset Token)> OpenAsync(string key, byte fee, byte overstated)
    {
        var contract = new EthereumAddress(RandomNumberGenerator.GetBytes(EthereumAddress.Size));
        await Site.Chain.CallAsync("anvil_setCode", contract.ToString(), $"0x{CodeOf(fee, overstated)}");
        var rules = PolicyRules
            .Create([PolicyRule.Understand("permit transfer").Value], [new("eip155:31337", contract.ToString(), "ODD", 0)], [], [])
            .Value;
        var policy = Site.Policy(key, rules: rules);
        await Site.MakeKeyAsync(policy);
        return (await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId }), new Asset("ODD", 0, contract));
    }

    private Task<Receipt> TransferAsync(Asset token, EthereumAddress to, ulong amount) =>
        Site.Chain.TransactAsync(new EvmCall(token.Contract, Abi.Encode(to, amount)), Cancellation);

    private async Task<UInt256> BalanceAsync(Asset token, EthereumAddress holder) =>
        (await Site.Chain.Client.BalanceAsync(holder, token, cancellationToken: Cancellation)).Value;
}

using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;
using VaultGrid.Model.Rules;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Tokens in orders, balances and statements.</summary>
public sealed class AssetTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task A_symbol_of_two_tokens_is_refused_and_each_is_paid_by_its_contract()
    {
        var namesake = await Site.Chain.DeployTokenAsync("USDC", 18);
        var token = new PolicyToken("eip155:31337", namesake.Contract.ToString()!, "USDC", 18);
        var policy = Site.Policy(
            "clashing",
            rules: PolicyRules.Create([PolicyRule.Understand("permit transfer").Value], [token], [], []).Value
        );
        await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
        await Site.Chain.MintAsync(namesake, account.Address, 5 * EtherAmount.WeiPerEther);
        await Site.Chain.MintAsync(Site.Usdc, account.Address, 5_000_000);

        var refusal = (await account.TryAsync(account.Order("which") with { Asset = "usdc" })).Refusal!;
        Assert.Contains($"{namesake.Contract} and {Site.Usdc.Contract}", refusal.Detail, StringComparison.Ordinal);
        await account.PayAsync(account.Order("rules", "1") with { Asset = token.Contract }, Final);
        await account.PayAsync(account.Order("settings", "2") with { Asset = $" {Site.Usdc.Contract}\u00a0" }, Final);
        Assert.Equal(("1", "2"), (await account.ReceivedAsync(namesake), await account.ReceivedAsync(Site.Usdc)));
        Assert.Equal(["4", "3"], (await account.BalancesAsync()).Skip(1).Select(balance => balance.Amount));
    }

    [Fact, OnLoop]
    public void A_symbol_with_the_sign_of_Tether_is_found_and_clashes_as_one_with_a_T()
    {
        var (coin, tether) = (new Asset("ETH", 18), Site.Usdc with { Symbol = "USD₮" });
        var namesake = new Asset("USDT", 6, new EthereumAddress(Enumerable.Repeat((byte)1, EthereumAddress.Size).ToArray()));
        Assert.Equal(RefusalCode.InputMalformed, new ChainAssets(EvmFamily.Instance, [coin, tether, namesake]).Find("USDT").Refusal?.Code);
        Assert.Equal(tether, new ChainAssets(EvmFamily.Instance, [coin, tether]).Find("usdt").Value);
    }

    [Theory]
    [InlineData("00", 0)] // STOP, as a wallet of several owners answers any call
    [InlineData("60206000f3", 1)] // RETURN a number
    public async Task A_payees_deposit_event_is_a_line_of_the_statement_only_if_it_tells_balances(string ending, int lines)
    {
        // LOG2 of Deposit(CALLER, CALLVALUE)
        var account = await Site.OpenAsync();
        var topic = Convert.ToHexString(Abi.Topic("Deposit(address,uint256)").AsSpan());
        await Site.Chain.CallAsync("anvil_setCode", account.Payee, $"0x34600052337f{topic}60206000a2{ending}");

        await account.PayAsync(account.Order("deposit"), Final);
        Assert.Equal(lines, (await account.StatementAsync()).Count(line => line["received"] != "0"));
    }

    [Fact, OnLoop]
    public async Task A_token_whose_balance_reverts_hides_no_other_asset()
    {
        var account = await Site.OpenAsync();
        Site.Node.On("eth_call", call =>
            (string?)call.Parameters[0]!["to"] == Site.Usdc.Contract.ToString()
                ? call.FailAsync(3, "execution reverted: paused")
                : call.PassAsync()
        );

        var balances = await account.BalancesAsync();
        Assert.Equal([("ETH", "10"), ("USDC", AssetBalance.Unknown)], balances.Select(balance => (balance.Asset, balance.Amount)));
        Assert.NotNull(balances[1].Problem);
        Assert.Contains(
            "USDC",
            (await account.TryAsync(account.Order("token") with { Asset = "USDC" })).Refusal!.Detail,
            StringComparison.Ordinal
        );
        await account.PayAsync(account.Order("coin"), Final);
    }

    [Fact, OnLoop]
    public async Task An_order_is_read_as_people_write_it_and_a_name_or_URI_is_refused_with_the_cause()
    {
        var account = await Site.OpenAsync();
        var pasted = account.Order("pasted", " .50") with { To = $"0x{account.Payee[2..].ToUpperInvariant()}\u200b" };
        var built = (await Site.Wallet.PreviewAsync(account.Name, pasted, Cancellation)).Value;
        Assert.Equal((account.Payee, "0.5"), (built.To, built.Amount));
        Assert.Contains("ENS", (await account.TryAsync(pasted with { To = "acme.eth" })).Refusal!.Detail, StringComparison.Ordinal);
        Assert.Contains(
            "URI",
            (await account.TryAsync(pasted with { To = $"ethereum:{account.Payee}?value=1" })).Refusal!.Detail,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_statement_shows_tokens_that_call_data_moved_and_counts_an_ordered_token_once()
    {
        var (account, unknown) = (await Site.OpenAsync(), await Site.Chain.DeployTokenAsync("ODD", 6));
        var payee = EthereumAddress.Parse(account.Payee).Value;
        foreach (var (id, token) in new[] { ("known", Site.Usdc), ("unknown", unknown) })
        {
            await Site.Chain.MintAsync(token, account.Address, 9_000_000);
            await account.PayAsync(
                account.Order(id, "0") with
                {
                    To = token.Contract.ToString()!,
                    Data = Erc20.Transfer(payee, 1_500_000),
                },
                Final
            );
        }

        await account.PayAsync(account.Order("plain", "2") with { Asset = "USDC" }, Final);
        var paid = (await account.StatementAsync()).Where(line => line["paid"] != "0").ToList();
        Assert.Equal(
            [("plain", "USDC", "2"), ("unknown", $"{unknown.Contract}", "1500000"), ("known", "USDC", "1.5")],
            paid.Select(line => (line["id"], line["asset"], line["paid"]))
        );
        Assert.All(paid, line => Assert.Equal(account.Payee, line["to"]));
        Assert.Equal(("0", Site.Usdc.Contract.ToString()), (paid[2]["fee"], paid[2]["contract"]));
    }

    [Fact]
    public async Task A_payment_that_ends_after_a_period_is_booked_in_the_next_with_its_fee()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.AutomineAsync(false);
        await account.PayAsync(account.Order("late"), Sent);
        var closing = TestClock.Now;
        Assert.Empty(await account.StatementAsync(before: closing));

        await account.CancelAsync("late");
        var cancelled = await account.UntilAsync("late", Cancelled);
        Assert.Empty(await account.StatementAsync(before: closing));
        var line = Assert.Single(await account.StatementAsync(since: closing));
        Assert.Equal(("0", cancelled.Fee), (line["paid"], line["fee"]));
    }
}

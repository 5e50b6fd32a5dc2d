using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Payments over nodes with the habits of other chains and of gateways.</summary>
public sealed class RealNodeTests(WalletSite site) : WalletTests(site)
{
    private const string Block = "eth_getBlockByNumber";

    [Fact]
    public async Task An_address_that_was_used_before_pays_through_a_gateway_that_forbids_methods()
    {
        var account = await UsedAccountAsync();
        foreach (var method in new[] { "eth_getProof", "eth_feeHistory", "eth_maxPriorityFeePerGas" })
        {
            Site.Node.On(method, call =>
            {
                call.Http.Response.StatusCode = StatusCodes.Status403Forbidden;
                return call.Http.Response.WriteAsync("Forbidden", Cancellation);
            });
        }

        Assert.Equal(1, (await account.PayAsync(account.Order("barred"), Final)).Nonce);
        Assert.Equal("1", await account.ReceivedAsync());
    }

    [Fact]
    public async Task A_node_with_a_foreign_header_that_lies_about_the_nonce_leaves_no_gap()
    {
        var account = await UsedAccountAsync();
        Site.Node.Lie("eth_getTransactionCount", _ => "0x3e8");
        Site.Node.Lie(Block, block =>
        {
            block?.AsObject().Remove("withdrawalsRoot");
            return block;
        });

        Assert.Equal(1, (await account.PayAsync(account.Order("foreign"), Final)).Nonce);
        Assert.Equal("1", await account.ReceivedAsync());
    }

    [Fact]
    public async Task A_payment_on_a_chain_without_a_finalised_block_names_the_setting_that_it_needs()
    {
        var account = await Site.OpenAsync();
        Site.Node.On(Block, call =>
            call.Parameters[0]!.ToString() == "finalized" ? call.FailAsync(-32000, "finalized block not found") : call.PassAsync()
        );

        await account.PayAsync(account.Order("unfinal"), Included);
        await account.UntilItSaysAsync("unfinal", "Confirmations");
        Site.Node.Reset();
        await account.UntilAsync("unfinal", Final);
    }

    [Fact]
    public async Task A_token_that_reverts_hides_neither_the_coin_nor_its_payments()
    {
        var account = await Site.OpenAsync();
        var token = Site.Usdc.Contract.ToString();
        Site.Node.On("eth_call", call =>
            call.Parameters[0]!["to"]!.ToString() == token ? call.FailAsync(3, "execution reverted") : call.PassAsync()
        );

        var balances = await account.BalancesAsync();
        Assert.Equal("10", balances[0].Amount);
        Assert.Contains("the call would fail", balances[1].Problem, StringComparison.Ordinal);
        await account.PayAsync(account.Order("coin"), Final);
    }

    [Fact]
    public async Task An_order_is_refused_while_the_node_syncs_and_paid_afterwards()
    {
        var account = await Site.OpenAsync();
        Site.Node.Lie("eth_syncing", _ => new JsonObject { ["currentBlock"] = "0x0", ["highestBlock"] = "0xffffff" });
        Site.Node.Lie("eth_getBalance", _ => "0x0");

        // It restarts to sync anew.
        Site.Node.IsDown = true;
        await Site.Wallet.GetBalancesAsync(account.Name, Cancellation);
        Site.Node.IsDown = false;

        var refusal = (await account.TryAsync(account.Order("early"))).Refusal;
        Assert.Equal(RefusalCode.ChainUnavailable, refusal?.Code);
        Assert.Contains("it is syncing", refusal?.Detail, StringComparison.Ordinal);

        Site.Node.Reset();
        await Wait.WhileFaultyAsync(
            "balances are told",
            async () => (await Site.Wallet.GetBalancesAsync(account.Name, Cancellation)).Refusal,
            TestAccount.Patience
        );
        await account.PayAsync(account.Order("early"), Final);
    }

    // Its key has sent one transaction outside the wallet.
    private async Task<TestAccount> UsedAccountAsync()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.CallAsync("anvil_setNonce", account.Address.ToString(), "0x1");
        await Site.Chain.MineAsync();
        Assert.Null((await Site.Wallet.AdoptAsync(account.Name, new() { Nonce = 0, None = true }, Cancellation)).Refusal);
        return account;
    }
}

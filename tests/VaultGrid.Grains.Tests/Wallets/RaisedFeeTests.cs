using System.Text.Json.Nodes;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Rules;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Payments whose orders have the wallet raise their fees.</summary>
public sealed class RaisedFeeTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task Fee_is_raised_under_the_first_approvals_only_where_the_order_asks_and_leaves_room_to_cancel()
    {
        var (raised, left) = (await Site.OpenAsync(), await Site.OpenAsync());
        await Site.Chain.AutomineAsync(false);
        var first = await raised.PayAsync(raised.Order("raised") with { RaiseFees = true }, Sent);
        await left.PayAsync(left.Order("left"), Sent);

        // Blocks pass that have no room, and the nodes ask a tip that the ceiling never covers.
        Site.Node.Lie("eth_feeHistory", history =>
        {
            history!["reward"] = new JsonArray(new JsonArray("0x174876e800")); // 100 gwei
            return history;
        });
        await Site.Chain.CallAsync("evm_setBlockGasLimit", "0x1000");
        try
        {
            await VaultSite.UntilAsync("its fee is raised", async () =>
            {
                await Site.Chain.MineAsync();
                return await raised.GetAsync("raised") is { Transactions: [_, .., { Hash: not null }] };
            });
        }
        finally
        {
            await Site.Chain.CallAsync("evm_setBlockGasLimit", "0x1c9c380");
        }

        Assert.Single((await left.GetAsync("left")).Transactions);
        var cancelled = (await raised.CancelAsync("raised")).Value;
        Assert.Equal((first.RequestId, first.FeeCeiling), (cancelled.RequestId, cancelled.FeeCeiling));
        Assert.True(cancelled.Transactions[^1] is { Cancels: true, Hash: not null });
        await raised.UntilAsync("raised", payment => IsEnd(payment.State), mines: true);
        await left.UntilAsync("left", Final);
    }

    [Fact, OnLoop]
    public async Task At_the_lowest_estimate_a_default_ceiling_has_room_as_far_as_the_rules_allow()
    {
        Site.Bitcoin.Need();
        string[] permits = ["permit transfer each 0.1 BTC fee 0.000015 BTC", "permit transfer"];
        var rules = PolicyRules.Create(
            permits.Select(rule => PolicyRule.Understand(rule).Value),
            [new("bitcoin:regtest", "coin", "BTC", 8)],
            [],
            []
        );
        var policy = Site.Policy("quiet-hour", rules: rules.Value);
        await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { Chain = "regtest", KeyId = policy.KeyId, Path = "m/84'/1'/0'" });
        await Site.Bitcoin.FundAsync(BitcoinAddress.Parse(account.Status.Address).Value.Script, BitcoinAmount.SatoshiPerBitcoin);
        await VaultSite.UntilAsync("the node has searched the chain", async () =>
            await Site.Wallet.GetBalancesAsync(account.Name, Cancellation) is { Refusal: null, Value.Items: [{ Available: "1" }] }
        );
        Site.BitcoinNode.Lie("estimatesmartfee", _ => new JsonObject { ["feerate"] = 0.000001m });
        Site.BitcoinNode.Lie("getmempoolinfo", _ => new JsonObject { ["mempoolminfee"] = 0.000001m, ["incrementalrelayfee"] = 0.000001m });

        // 153 vB at 11 sat/vB, and 110 satoshi to cancel. The smaller payment stays within its permit's fee.
        foreach (var (id, amount, ceiling) in new[] { ("large", "0.5", "0.00001793"), ("small", "0.05", "0.00001291") })
        {
            var payment = await account.SendAsync(id, amount);
            Assert.Equal(("0.00000153", ceiling), (payment.Transactions[0].MaxFee, payment.FeeCeiling));
            await account.CancelAsync(id);
            await account.UntilAsync(id, ended => IsEnd(ended.State));
        }
    }

    [Fact, OnLoop]
    public async Task Bitcoin_fee_is_raised_from_the_change()
    {
        Site.Bitcoin.Need();
        var account = await Site.OpenAsync(opening => opening with { Chain = "regtest", Path = "m/84'/1'/77'" });
        await Site.Bitcoin.FundAsync(BitcoinAddress.Parse(account.Status.Address).Value.Script, BitcoinAmount.SatoshiPerBitcoin);
        await VaultSite.UntilAsync("the node has searched the chain", async () =>
            await Site.Wallet.GetBalancesAsync(account.Name, Cancellation) is { Refusal: null, Value.Items: [{ Available: "1" }] }
        );
        var first = await account.PayAsync(account.Order("raised", "0.5") with { RaiseFees = true }, Sent);

        Site.BitcoinNode.On("estimatesmartfee", call => call.AnswerAsync(new JsonObject { ["feerate"] = 0.0004m, ["blocks"] = 2 }));
        var miner = $"raw({Convert.ToHexStringLower(BitcoinFaucet.Stranger.Bytes.Span)})";
        await VaultSite.UntilAsync("its fee is raised", async () =>
        {
            await Site.Bitcoin.CallAsync("generateblock", miner, new JsonArray());
            return await account.GetAsync("raised") is { State: Sent, Transactions: [_, { Hash: not null }] };
        });

        var paid = await account.UntilAsync("raised", Final);
        Assert.Equal((first.RequestId, paid.Transactions[1].Hash), (paid.RequestId, paid.Hash));
    }
}

using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A payment that waits says for what, has a way out, and costs no calls of its own.</summary>
[OnLoop]
public sealed class WaitingTests(WalletSite site) : WalletTests(site)
{
    private const string Count = "eth_getTransactionCount";

    [Fact]
    public async Task Without_a_finalised_block_a_payment_is_included_and_names_the_setting()
    {
        var account = await Site.OpenAsync();
        Site.Node.On("eth_getBlockByNumber", call =>
            (string?)call.Parameters[0] == "finalized" ? call.FailAsync(-32000, "finalized block not found") : call.PassAsync()
        );
        await account.PayAsync(account.Order("young"), Included);
        await account.UntilItSaysAsync("young", "Confirmations");
        Site.Node.Reset();
        Assert.Null((await account.UntilAsync("young", Final)).Detail);
    }

    [Fact]
    public async Task A_sent_payment_says_that_the_nodes_are_away_until_they_are_back()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.AutomineAsync(false);
        await account.PayAsync(account.Order("blind"), Sent);
        Site.Node.IsDown = true;
        await account.UntilItSaysAsync("blind", "waits for the blockchain nodes");
        Site.Node.IsDown = false;
        await account.UntilItSaysAsync("blind", "waits for a block");
        await account.UntilAsync("blind", Final);
    }

    [Fact]
    public async Task A_nonce_that_was_used_elsewhere_makes_a_payment_unknown_on_a_node_without_old_state()
    {
        using var key = PrivateKey.Generate();
        var account = await OpenOwnAsync(key);
        Site.Node.On(Count, call =>
            (string?)call.Parameters[1] == "latest" ? call.PassAsync() : call.FailAsync(-32000, "missing trie node")
        );
        Site.Node.Fail("eth_sendRawTransaction", -32000, "txpool is full");
        var elsewhere = Sign(key, (await Site.Wallet.PreviewAsync(account.Name, account.Order("elsewhere", "2"), Cancellation)).Value);
        await account.SubmitAsync("displaced", Sign(key, await account.SendAsync("displaced")));
        await Site.Chain.Client.SendAsync(EthereumTransaction.DecodeSigned(elsewhere).Value, Cancellation);

        await account.UntilItSaysAsync("displaced", "waits until that block is final");
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("displaced", new() { GiveUp = true })).Code());
        await account.UntilAsync("displaced", Unknown);
        Assert.Equal(Dropped, (await account.CancelAsync("displaced", new() { GiveUp = true })).Value.State);
    }

    [Fact]
    public async Task Under_the_base_fee_a_payment_says_so_and_is_cancelled_but_not_sped_up_in_vain()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.AutomineAsync(false);
        await account.PayAsync(account.Order("cheap"), Sent);
        await account.PayAsync(account.Order("behind"), Sent);
        Site.Node.Lie("eth_feeHistory", history =>
        {
            history!["baseFeePerGas"] = new JsonArray("0x174876e800"); // 100 gwei
            return history;
        });
        await account.UntilItSaysAsync("cheap", "less than the base fee");
        await account.UntilItSaysAsync("behind", "waits for payment cheap");

        var refusal = (await account.SpeedUpAsync("cheap")).Refusal!;
        Assert.Equal(RefusalCode.ChainFee, refusal.Code);
        Assert.Contains("a fee ceiling of at least 0.0023625", refusal.Detail, StringComparison.Ordinal);
        Assert.NotNull((await account.CancelAsync("cheap")).Value.Transactions[1].Hash);
        await account.UntilAsync("cheap", Cancelled);
        await account.UntilAsync("behind", Final);
    }

    [Fact]
    public async Task A_payment_that_was_sped_up_as_far_as_it_goes_is_cancelled_without_new_approvals()
    {
        var account = await Site.OpenAsync();
        var fee = (await Site.Wallet.PreviewAsync(account.Name, account.Order("dear"), Cancellation)).Value.Transactions[0].MaxFee;
        Assert.Contains(
            "room to cancel",
            (await account.TryAsync(account.Order("dear") with { FeeCeiling = fee })).Refusal!.Detail,
            StringComparison.Ordinal
        );

        await Site.Chain.AutomineAsync(false);
        await account.PayAsync(account.Order("dear"), Sent);
        Outcome<PaymentStatus> raised;
        do raised = await account.SpeedUpAsync("dear");
        while (raised.Refusal is null);
        Assert.Null((await account.CancelAsync("dear")).Value.Unsigned);
        await account.UntilAsync("dear", Cancelled);
    }

    [Fact]
    public async Task A_nonce_that_was_called_used_hides_no_cause_once_the_payment_is_accepted()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.AutomineAsync(false);
        Site.Node.Fail("eth_sendRawTransaction", -32000, "nonce too low");
        await account.PayAsync(account.Order("forked"), Sent);
        await account.UntilItSaysAsync("forked", "calls its nonce used");

        Site.Node.Reset();
        await account.UntilItSaysAsync("forked", "waits for a block");
        await account.UntilAsync("forked", Final);
    }

    [Fact]
    public async Task A_payment_on_a_chain_that_the_settings_lack_says_so()
    {
        var account = await Site.OpenAsync();
        await account.PayAsync(account.Order("stranded"), Final);
        var store = Site.Site.Service<IWalletStore>();
        var moved = (await store.FindAccountAsync(account.Name, Cancellation))! with { Name = "removed", Chain = "eip155:5", Version = 0 };
        var sent = (await store.FindPaymentAsync(account.Name, "stranded", Cancellation))! with
        {
            Account = moved.Name,
            Chain = moved.Chain,
            State = PaymentState.Sent,
            Receipt = null,
        };
        await store.AddAsync(moved, "eip155:5 removed");
        await store.ChangeAsync(moved.Name, stored => stored, sent);

        var shown = (await Site.Wallet.GetPaymentAsync(moved.Name, sent.Id, Cancellation)).Value;
        var listed = (await Site.Wallet.ListPaymentsAsync(moved.Name, new PageQuery(), Cancellation)).Value.Items[0];
        Assert.All([shown, listed], payment => Assert.Contains("VaultGrid:Chains", payment.Detail, StringComparison.Ordinal));
        await store.ChangeAsync(moved.Name, stored => stored, sent with { State = PaymentState.Dropped });
    }

    [Fact]
    public async Task A_payment_whose_key_is_deleted_says_so_and_its_account_still_shows_balances()
    {
        var policy = Site.Policy("doomed");
        var key = await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
        await account.SendAsync("orphan");
        await Site.Site.DoAsync(Site.Site.Admins.DeleteKey(key, policy));

        await account.UntilItSaysAsync("orphan", "its key can't sign now");
        Assert.Equal("10", (await account.BalancesAsync())[0].Amount);
        Assert.Equal(Dropped, (await account.CancelAsync("orphan")).Value.State);
    }

    [Fact]
    public async Task Payments_that_wait_for_people_or_for_finality_cost_no_calls_while_blocks_come()
    {
        var (unapproved, unfinal) = (await Site.OpenAsync(), await Site.OpenAsync());
        var (asked, final) = (0, (await Site.Chain.CallAsync("eth_getBlockByNumber", "finalized", false)).GetRawText());
        Site.Node.On("eth_getBlockByNumber", call =>
            (string?)call.Parameters[0] == "finalized" ? call.AnswerAsync(JsonNode.Parse(final)) : call.PassAsync()
        );
        await unapproved.SendAsync("people");
        await unfinal.PayAsync(unfinal.Order("finality"), Included);
        await LetBlocksComeAsync(2);

        Site.Node.On(Count, call =>
        {
            if (new[] { unapproved, unfinal }.Any(account => account.Status.Address == (string?)call.Parameters[0]))
                Interlocked.Increment(ref asked);
            return call.PassAsync();
        });
        await LetBlocksComeAsync(6);
        Assert.Equal(0, asked);

        Site.Node.Reset();
        await unfinal.UntilAsync("finality", Final);
        await unapproved.CancelAsync("people");
    }

    [Fact]
    public async Task A_new_policy_frees_the_id_of_an_unsigned_payment_and_not_of_a_signed_one()
    {
        var policy = Site.Policy("changing");
        var key = await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
        var waiting = await account.SendAsync("waiting");
        await account.ApproveAsync(waiting, 0);
        var signed = await account.PayAsync(account.Order("signed", "2"), Signed);

        var next = Site.Policy("changing", after: policy);
        await Site.Site.DoAsync(Site.Site.Admins.ChangePolicy(key, policy, next), next.ToUtf8());
        Assert.True((await account.UntilAsync("waiting", Dropped)).IdIsFree);
        Assert.NotNull((await account.ApproveAsync(waiting, 1)).Refusal);
        Assert.DoesNotContain(await account.StatementAsync(), line => line["id"] == "waiting");
        Assert.Equal(signed.Hash, (await account.SendAsync("signed", "2")).Hash);

        await account.UntilItSaysAsync("signed", "gap-0-3");
        Assert.Equal(waiting.Nonce, (await account.PayAsync(account.Order("waiting"), Final)).Nonce);
        await account.UntilAsync("signed", Final);
        Assert.Equal("3", await account.ReceivedAsync());
    }

    [Fact]
    public async Task An_order_that_is_repeated_right_after_a_new_policy_gets_a_new_request()
    {
        var policy = Site.Policy("renewed");
        var key = await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
        var before = await account.SendAsync("again");
        var next = Site.Policy("renewed", after: policy);
        await Site.Site.DoAsync(Site.Site.Admins.ChangePolicy(key, policy, next), next.ToUtf8());

        Assert.NotEqual(before.RequestId, (await account.PayAsync(account.Order("again"), Final)).RequestId);
        Assert.Equal("1", await account.ReceivedAsync());
    }

    private async Task LetBlocksComeAsync(int blocks)
    {
        for (var block = 0; block < blocks; block++)
        {
            await Site.Chain.MineAsync(1);
            var looks = Site.Node.CountOf("eth_blockNumber");
            await VaultSite.UntilAsync("the chain is looked at", () => Task.FromResult(Site.Node.CountOf("eth_blockNumber") > looks + 2));
        }
    }
}

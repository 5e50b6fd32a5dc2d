using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Payments that end unsigned, and the approved ones behind them.</summary>
[OnLoop]
public sealed class GapTests(WalletSite site) : WalletTests(site)
{
    [Theory]
    [InlineData("copied")]
    [InlineData("dealt")]
    [InlineData("shared")]
    public async Task Payment_behind_a_rejected_one_becomes_final_without_further_approvals(string custody)
    {
        const string Payee = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";
        var key = await KeyAsync($"gaps-{custody}", custody, $"permit transfer to {Payee} total 30 ETH in 1d");
        var account = await Site.OpenAsync(opening => opening with { KeyId = key, Path = null });
        var doubted = (await account.TryAsync(Order(account, "doubted") with { To = Payee, Unlisted = true })).Value;
        await account.PayAsync(Order(account, "behind") with { To = Payee, Unlisted = true }, Signed);

        var blocked = await account.UntilAsync("behind", payment => payment.BlockedBy is not null);
        Assert.Equal(new PaymentBlockage(0, "doubted", doubted.RequestId), blocked.BlockedBy);
        Assert.Equal(0, Site.Node.CountOf("eth_sendRawTransaction"));
        Assert.Null((await Site.Site.RejectAsync(doubted.RequestId!.Value, 2)).Refusal);

        Assert.Null((await account.UntilAsync("behind", Final)).BlockedBy);
        var filler = await account.UntilAsync("gap-0-3", Final);
        Assert.Equal((true, "0", account.Status.Address, blocked.RequestId), (filler.FillsGap, filler.Amount, filler.To, filler.RequestId));
        Assert.True((await account.GetAsync("doubted")).Rejected);
        Assert.Equal(filler.Fee, (await account.StatementAsync()).Single(line => line["id"] == filler.Id)["fee"]);
        Assert.Contains(await account.EventsAsync(), news => news.Type == "payment.final" && news.Data.Payment!.FillsGap is true);
    }

    [Fact]
    public async Task Request_names_only_the_lower_nonces_that_are_unsigned_and_only_where_the_order_asks()
    {
        var account = await Site.OpenAsync();
        var first = (await account.TryAsync(Order(account, "first"))).Value;
        await account.PayAsync(account.Order("signed"), Signed);
        var unasked = await account.SendAsync("unasked");
        var last = (await account.TryAsync(Order(account, "last") with { Expires = TestClock.Now.AddHours(1) })).Value;

        Assert.Null((await RequestAsync(first)).Gaps);
        Assert.Null((await RequestAsync(unasked)).Gaps);
        var gaps = (await RequestAsync(last)).Gaps!;
        Assert.Equal("0, 2", gaps.NoncesText);
        var lines = RequestSummary.Of(await RequestAsync(last), null, KnownNames.Usual).Value;
        Assert.StartsWith(
            $"at most {EtherAmount.ToEther(gaps.TotalFee)} ETH",
            lines.Single(line => line.Label == "gap fees").Value,
            StringComparison.Ordinal
        );
        Assert.True(gaps.Until > (await RequestAsync(unasked)).Expires);
    }

    [Fact]
    public async Task Expired_payment_that_two_requests_name_is_filled_once()
    {
        var account = await Site.OpenAsync();
        await account.SendAsync("late");
        await account.PayAsync(Order(account, "one"), Signed);
        await account.PayAsync(Order(account, "two"), Signed);

        await ExpireAsync(account, "late");

        await account.UntilAsync("two", Final);
        Assert.Contains("expired", (await account.GetAsync("late")).Detail, StringComparison.Ordinal);
        var payments = (await Site.Wallet.ListPaymentsAsync(account.Name, new(), Cancellation)).Value.Items;
        Assert.Equal("gap-0-4", Assert.Single(payments, payment => payment.FillsGap is true).Id);
        Assert.Equal("2", await account.ReceivedAsync());
    }

    [Fact]
    public async Task Batch_fills_the_gaps_before_it_and_among_its_payouts()
    {
        var account = await Site.OpenAsync();
        await account.SendAsync("before");
        var order = TestBatches.Order("b", account.Payout("one"), account.Payout("struck", "4"), account.Payout("three", "2"));
        await Site.SendAsync(account, order with { FillGaps = true });
        await account.CancelAsync("struck");
        await account.CancelAsync("before");

        await account.ApproveAsync(await account.GetAsync("one"));

        await account.UntilAsync("three", Final);
        Assert.Equal("3", await account.ReceivedAsync());
    }

    [Fact]
    public async Task Filler_that_waits_for_people_gives_way_to_a_later_approval()
    {
        var account = await Site.OpenAsync();
        await account.SendAsync("never");
        await account.PayAsync(account.Order("unasked"), Signed);
        var later = (await account.TryAsync(Order(account, "later"))).Value;
        await account.CancelAsync("never");
        await account.UntilItSaysAsync("unasked", "gap-0-4");

        await account.ApproveAsync(later);

        await account.UntilAsync("later", Final);
        Assert.Equal(Dropped, (await account.GetAsync("gap-0-4")).State);
    }

    [Fact]
    public async Task Gap_waits_while_fees_are_above_the_approved_one()
    {
        var account = await Site.OpenAsync();
        await account.SendAsync("never");
        await account.PayAsync(Order(account, "behind"), Signed);
        Site.Node.Lie("eth_feeHistory", history =>
        {
            history!["reward"] = new JsonArray(new JsonArray("0x174876e800")); // 100 gwei
            return history;
        });
        await account.CancelAsync("never");
        await account.UntilItSaysAsync("behind", "gap-0-3");
        Assert.Equal(Unsigned, (await account.GetAsync("gap-0-3")).State);

        Site.Node.Reset();

        await account.UntilAsync("behind", Final);
    }

    [Fact]
    public async Task Filler_outlives_a_restart_and_a_lost_block_and_is_sped_up_without_approvals()
    {
        var account = await Site.OpenAsync();
        await Site.Chain.AutomineAsync(false);
        await account.SendAsync("never");
        var behind = await account.PayAsync(Order(account, "behind"), Signed);
        await account.CancelAsync("never");
        await Site.RestartSiloAsync();
        await account.UntilAsync("behind", Sent);
        await account.UntilAsync("gap-0-3", Sent);

        var faster = (await account.SpeedUpAsync("gap-0-3")).Value;
        Assert.Equal(behind.RequestId, faster.RequestId);
        Assert.True(faster.Transactions is [_, { Hash: not null }]);
        await Site.Chain.MineAsync();
        await account.UntilAsync("gap-0-3", Included);
        await Site.Chain.ReorganiseAsync(1);

        await Site.Chain.AutomineAsync(true);
        await account.UntilAsync("behind", Final);
        Assert.Equal("1", await account.ReceivedAsync());
    }

    private static PaymentOrder Order(TestAccount account, string id) => account.Order(id) with { FillGaps = true };

    private async Task<SignRequest> RequestAsync(PaymentStatus payment)
    {
        var filed = (await Site.Site.Grid.GetRequestAsync(payment.RequestId!.Value, Cancellation)).Value;
        return (SignRequest)RequestDocument.Parse(filed.Request!.Value.Span).Value.Request;
    }

    // Waiting for a real expiry would make the test depend on how fast the later payments are ordered.
    private async Task ExpireAsync(TestAccount account, string id)
    {
        var store = Site.Site.Service<IWalletStore>();
        await VaultSite.UntilAsync("its time is up", async () =>
        {
            var stored = (await store.FindAccountAsync(account.Name, Cancellation))!;
            var payment = (await store.FindPaymentAsync(account.Name, id, Cancellation))!;
            var late = payment with { Versions = [payment.Versions[0] with { Expires = payment.Ordered }] };
            return await store.CommitAsync(new(stored, [late])) is not null;
        });
        await Site.Site.Service<IGrainFactory>().GetGrain<IWalletAccountGrain>(account.Name).WakeAsync(null, Cancellation);
    }
}

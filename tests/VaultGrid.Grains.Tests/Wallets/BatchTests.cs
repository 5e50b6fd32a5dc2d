using System.Globalization;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Batches of payouts on an EVM chain.</summary>
[OnLoop]
public sealed class BatchTests(WalletSite site) : WalletTests(site)
{
    private const string Stranger = "0x52908400098527886E0F7030069857D2E4169EE7";

    [Fact]
    public async Task One_approval_pays_every_payout_once_through_repetitions_and_a_restart()
    {
        var count = Soak.IsOn ? BatchDocument.Limit : 40;
        var account = await Site.OpenAsync();
        await Site.Chain.MintAsync(Site.Usdc, account.Address, 10_000_000);

        // Payout n is of n smallest units: a double and a loss can't make up for each other unseen.
        var payouts = Enumerable.Range(1, count).Select(n => account.Payout($"WD-{n}", EtherAmount.ToEther((ulong)n)));
        var order = TestBatches.Order("Monday", [.. payouts.SkipLast(1), account.Payout("token", "2.5") with { Asset = "USDC" }]);
        var wei = EtherAmount.ToEther((ulong)(count * (count - 1) / 2));
        var ordered = await Task.WhenAll(Site.SendAsync(account, order), Site.SendAsync(account, order));
        var batch = ordered[0].Value;
        Assert.Equal((batch.RequestId, BatchStates.Unsigned), (ordered[1].Value.RequestId, batch.State));
        Assert.Equal(
            [("ETH", wei, count - 1), ("USDC", "2.5", 1)],
            batch.Totals.Select(total => (total.Asset, total.Amount, total.Payouts))
        );
        Assert.Equal(Enumerable.Range(0, count), batch.Payouts.Select(payout => (int)payout.Nonce!));

        var shown = await Site.SummaryAsync(batch);
        Assert.Contains(shown, line => line.Label == "total" && line.Value.StartsWith(wei + " ", StringComparison.Ordinal));
        Assert.Equal(count, shown.Count(line => line.Label == "transfer" && line.Value.Contains(account.Payee, StringComparison.Ordinal)));

        var first = await account.GetAsync("WD-1");
        Assert.Equal(("Monday", batch.RequestId), (first.Batch, first.RequestId));
        await account.ApproveAsync(first, 0);
        await account.UntilItSaysAsync("token", "has 1 of 2 approvals");
        await account.ApproveAsync(first, 1);
        await account.UntilAsync("WD-1", payment => payment.State != Unsigned);
        await Site.RestartSiloAsync();
        Assert.Equal(batch.RequestId, (await Site.SendAsync(account, order)).Value.RequestId);

        await account.UntilAsync("token", Final);
        await Site.UntilAsync(batch, Final);
        Assert.Equal((wei, "2.5"), (await account.ReceivedAsync(), await account.ReceivedAsync(Site.Usdc)));
        Assert.Equal(BatchStates.Ended, (await Site.SendAsync(account, order)).Value.State);
    }

    [Fact]
    public async Task A_batch_is_refused_whole_for_one_payout()
    {
        var account = await Site.OpenAsync();
        await account.SendAsync("taken");
        var good = account.Payout("good");
        (RefusalCode Code, string Words, Payout Payout)[] cases =
        [
            (RefusalCode.WalletConflict, "payout 'taken': ", account.Payout("taken")),
            (RefusalCode.WalletConflict, "payout 'TAKEN': ", account.Payout("TAKEN")),
            (RefusalCode.InputMalformed, "payout 'Good': ", account.Payout("Good")),
            (RefusalCode.InputMalformed, "payout 2", account.Payout("no id")),
            (RefusalCode.InputMalformed, "payout 2", null!),
            (RefusalCode.InputMalformed, "payout 'all': ", account.Payout("all", PaymentOrder.All)),
            (RefusalCode.InputMalformed, "payout 'zero': ", account.Payout("zero", "0")),
            (RefusalCode.WalletPayee, "payout 'who': ", account.Payout("who") with { To = "nobody" }),
            (RefusalCode.ChainFunds, "under way", account.Payout("dear", "8")),
        ];
        foreach (var (code, words, payout) in cases)
        {
            var refusal = (await Site.SendAsync(account, TestBatches.Order("refused", good, payout))).Refusal!;
            Assert.Equal((payout?.Id, code), (payout?.Id, refusal.Code));
            Assert.Contains(words, refusal.Detail, StringComparison.Ordinal);
        }

        var many = Enumerable.Range(0, BatchDocument.Limit + 1).Select(n => account.Payout($"p{n}", "0.001"));
        Assert.Equal(RefusalCode.InputMalformed, (await Site.SendAsync(account, TestBatches.Order("refused", [.. many]))).Code());
        Assert.Null((await Site.Wallet.PreviewBatchAsync(account.Name, TestBatches.Order("refused", good), Cancellation)).Refusal);
        Assert.Equal(RefusalCode.ResourceUnknown, (await Site.Wallet.GetPaymentAsync(account.Name, "good", Cancellation)).Code());

        Assert.Null((await Site.SendAsync(account, TestBatches.Order("once", good))).Refusal);
        foreach (
            var other in new[]
            {
                TestBatches.Order("once", account.Payout("new")),
                TestBatches.Order("ONCE", good),
                TestBatches.Order("twice", good),
            }
        )
            Assert.Equal(RefusalCode.WalletConflict, (await Site.SendAsync(account, other)).Code());
        Assert.Equal("once", (await account.SendAsync("good")).Batch);
    }

    [Fact]
    public async Task A_payout_that_was_cancelled_is_not_signed_when_its_batch_is_approved_and_executed()
    {
        var account = await Site.OpenAsync();
        var batch = (await Site.SendAsync(account, TestBatches.Order("b", account.Payout("kept", "1"), account.Payout("gone", "2")))).Value;
        var filed = (await Site.Site.Grid.GetRequestAsync(batch.RequestId, Cancellation)).Value;
        Assert.Equal(Dropped, (await account.CancelAsync("gone")).Value.State);
        Assert.Equal(RefusalCode.RequestAction, (await Site.Site.Grid.ExecuteAsync(batch.RequestId, Cancellation)).Code());

        await account.ApproveAsync(await account.GetAsync("kept"));
        await account.UntilAsync("kept", Final);

        Assert.Null((await Site.Site.Grid.ExecuteAsync(batch.RequestId, Cancellation)).Value.Signatures);
        var request = RequestDocument.Parse(filed.Request!.Value.Span).Value;
        var item = BatchDocument.Parse(filed.Document!.Value.Span).Value.ItemAt(request.Utf8, 1);
        RequestApproval[] approvals = [Site.Site.Approve(request, 0), Site.Site.Approve(request, 1)];
        var asked = await Site.Site.Grid.ExecuteApprovedAsync(new RequestSubmission(item.ToBytes()), approvals, Cancellation);
        Assert.Equal((RefusalCode.WalletConflict, "1"), (asked.Code(), await account.ReceivedAsync()));
    }

    [Fact]
    public async Task A_batch_that_is_cancelled_with_its_ids_freed_is_ordered_anew()
    {
        var account = await Site.OpenAsync();
        var order = TestBatches.Order("b", account.Payout("one"), account.Payout("two"));
        var first = (await Site.SendAsync(account, order)).Value;

        var cancelled = await Site.Wallet.CancelBatchAsync(account.Name, "b", new ReplacementOrder { FreeId = true }, Cancellation);

        Assert.Equal([Dropped, Dropped], cancelled.Value.Payouts.Select(payout => payout.State));
        Assert.Equal("refused", (await Site.Site.Grid.GetRequestAsync(first.RequestId, Cancellation)).Value.State);
        var second = (await Site.SendAsync(account, order with { Payouts = [order.Payouts[1]] })).Value;
        Assert.NotEqual(first.RequestId, second.RequestId);
        Assert.Equal(("two", 0), (Assert.Single(second.Payouts).Id, second.Payouts[0].Nonce));
    }

    [Fact]
    public async Task An_expired_batch_drops_its_payouts_and_keeps_their_ids()
    {
        var account = await Site.OpenAsync();
        var order = TestBatches.Order("late", account.Payout("one"), account.Payout("two"));

        // Under load an order may expire before it arrives.
        for (
            var life = 2;
            (await Site.SendAsync(account, order with { Expires = TestClock.Now.AddSeconds(life) })).Refusal is { } late;
            life *= 2
        )
            Assert.Equal(RefusalCode.RequestExpired, late.Code);

        await account.UntilAsync("one", Dropped);
        await account.UntilAsync("two", Dropped);
        Assert.Equal(BatchStates.Ended, (await Site.SendAsync(account, order)).Value.State);
    }

    [Theory]
    [InlineData("copied")]
    [InlineData("dealt")]
    [InlineData("shared")]
    public async Task Payouts_are_sped_up_and_cancelled_one_by_one_without_new_approvals(string custody)
    {
        var key = await KeyAsync($"batch-{custody}", custody);
        var account = await Site.OpenAsync(opening => opening with { KeyId = key, Path = null });
        await Site.Chain.AutomineAsync(false);
        var order = TestBatches.Order("b", account.Payout("plain", "1"), account.Payout("faster", "2"), account.Payout("undone", "4"));
        var batch = (await Site.SendAsync(account, order)).Value;
        await account.ApproveAsync(await account.GetAsync("plain"));
        await Site.UntilAsync(batch, Sent);

        var faster = (await account.SpeedUpAsync("faster")).Value;
        Assert.Null((await account.CancelAsync("undone")).Refusal);

        Assert.Equal(batch.RequestId, faster.RequestId);
        await account.UntilAsync("undone", Cancelled);
        Assert.Equal(faster.Transactions[1].Hash, (await account.UntilAsync("faster", Final)).Hash);
        Assert.Equal("3", await account.ReceivedAsync());
    }

    [Fact]
    public async Task Every_payout_has_its_fee_raised_where_the_order_asks()
    {
        var account = await Site.OpenAsync();
        var order = TestBatches.Order("b", account.Payout("one"), account.Payout("two")) with { RaiseFees = true };
        await Site.SendAsync(account, order);

        var stored = await Site.Site.Service<IWalletStore>().ListUnderWayAsync(account.Name, Cancellation);

        Assert.Equal([true, true], stored.Select(payout => payout.RaisesFees));
    }

    [Fact]
    public async Task Rules_judge_each_payee_and_each_bounds_one_payout()
    {
        var other = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";
        var key = await KeyAsync(
            "batch-ruled",
            "copied",
            $"permit transfer to {Stranger} each 1 ETH",
            $"permit transfer to {other} after 1h"
        );
        var account = await Site.OpenAsync(opening => opening with { KeyId = key });
        Payout To(string to, string id, string amount = "1") => account.Payout(id, amount) with { To = to };

        foreach (var bad in new[] { account.Payout("bad"), To(Stranger, "bad", "1.1") })
        {
            var refusal = (await Site.SendAsync(account, TestBatches.Order("b", To(Stranger, "good"), bad))).Refusal!;
            Assert.Equal(RefusalCode.PolicyRules, refusal.Code);
            Assert.StartsWith("payout 'bad': ", refusal.Detail, StringComparison.Ordinal);
        }

        Assert.Null(
            (await Site.SendAsync(account, TestBatches.Order("b", To(Stranger, "one"), To(Stranger, "two"), To(other, "late")))).Refusal
        );
        await account.ApproveAsync(await account.GetAsync("one"));
        await account.UntilAsync("two", Final);
        Assert.Equal(Unsigned, (await account.UntilItSaysAsync("late", "waits until")).State);
    }

    // Two nodes hold the copied key, two clusters of two the dealt one, and four nodes with one faulty the shared one.
    [Theory]
    [InlineData("copied")]
    [InlineData("dealt")]
    [InlineData("shared")]
    public async Task What_a_total_does_not_hold_is_refused_before_approvals(string custody)
    {
        var key = await KeyAsync($"total-{custody}", custody, "permit transfer total 6 ETH in 1d");
        var account = await Site.OpenAsync(opening => opening with { KeyId = key, Path = null });

        Assert.Null(await WhyNotAsync(2.9m, 2.9m));
        Assert.Contains("too small for this signature", await WhyNotAsync(1, custody == "dealt" ? 3.1m : 6.1m), StringComparison.Ordinal);
        Assert.StartsWith("payout 'p2': ", await WhyNotAsync(2.1m, 2.1m, 2.1m), StringComparison.Ordinal);

        await account.PayAsync(account.Order("first") with { Amount = "2.9" }, Final);
        Assert.Null(await WhyNotAsync(2.9m));
        Assert.Contains("of the total 6 ETH in 1d", await WhyNotAsync(2, 2), StringComparison.Ordinal);
        var preview = await Site.Wallet.PreviewAsync(account.Name, account.Order("second") with { Amount = "3.2" }, Cancellation);
        var foretold = preview.Value.ExpectedRefusal();
        Assert.Contains(custody == "dealt" ? "waiting doesn't help" : "waiting helps", foretold?.Detail, StringComparison.Ordinal);
        var repeated = await Site.Wallet.PreviewAsync(account.Name, account.Order("first") with { Amount = "3.2" }, Cancellation);
        Assert.Null(repeated.Value.ExpectedRefusal());

        async Task<string?> WhyNotAsync(params decimal[] amounts)
        {
            var payouts = amounts.Select((amount, n) => account.Payout($"p{n}", amount.ToString(CultureInfo.InvariantCulture)));
            return (await Site.Wallet.PreviewBatchAsync(account.Name, TestBatches.Order("b", [.. payouts]), Cancellation)).Refusal?.Detail;
        }
    }

    [Fact]
    public async Task Digests_of_a_copied_key_are_signed_at_once_and_those_of_a_dealt_key_one_by_one()
    {
        var items = new BatchDocument(Enumerable.Range(0, 3).Select(n => new BatchItem(Hash256.Sha256([(byte)n]).ToArray())));
        var subject = items.SubjectFor(SigningAlgorithm.EcdsaSecp256k1);
        var policy = Site.Policy("digests") with { Algorithms = [SigningAlgorithm.EcdsaSecp256k1] };
        var copied = Site.Site.Admins.Sign(await Site.MakeKeyAsync(policy), policy, subject, "m/44'/60'/0'/0/0");

        var signed = (await Site.Site.ExecuteAsync(copied, items.ToBytes())).Value;

        Assert.Equal(3, BatchSignatures.Verify(copied, signed).Value.Count);
        Assert.Equal(
            RefusalCode.EnclaveFault,
            BatchSignatures.Verify(copied, signed with { Signatures = [.. signed.Signatures!.Reverse()] }).Code()
        );

        var (submission, approvals) = Site.Site.Approved(
            Site.Site.SignTogether(await Site.Site.DealAsync(2, "dealt-digests"), subject: subject),
            items.ToBytes()
        );
        Assert.Equal(RefusalCode.RequestAction, (await Site.Site.Grid.ExecuteApprovedAsync(submission, approvals, Cancellation)).Code());
        foreach (var (index, item) in items.Items.Index())
        {
            var alone = new RequestSubmission(items.ItemAt(submission.Request, index).ToBytes());
            Assert.Equal(
                new Hash256(item.Bytes.Span),
                (await Site.Site.Grid.ExecuteApprovedAsync(alone, approvals, Cancellation)).Value.Signature!.Digest
            );
        }

        Assert.Equal("done", (await Site.Site.Grid.ExecuteApprovedAsync(submission, approvals, Cancellation)).Value.State);
    }
}

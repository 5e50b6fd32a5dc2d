using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Batches of payouts on Bitcoin.</summary>
public sealed class BitcoinBatchTests(WalletSite site) : WalletTests(site)
{
    [Fact]
    public async Task A_thousand_payouts_are_one_transaction_whose_fee_counts_once()
    {
        var account = await OpenAsync(41);
        var payouts = Enumerable.Range(1, BatchDocument.Limit).Select(n => account.Payout($"p{n}", "0.0005") with { To = NewAddress() });
        var batch = (await Site.SendAsync(account, TestBatches.Order("payroll", [.. payouts]))).Value;
        var shown = await Site.SummaryAsync(batch);
        Assert.Contains(new SummaryLine("total", "0.5 BTC in 1000 payouts to 1000 payees"), shown);
        Assert.Equal(BatchDocument.Limit, shown.Count(line => line.Label == "transfer"));

        await account.ApproveAsync(await account.GetAsync("p500"));
        await account.UntilAsync("p500", Sent);
        var faster = (await account.SpeedUpAsync("p500")).Value;
        Assert.Equal(faster.Transactions[1].Hash, (await account.UntilAsync("p1000", Final)).Hash);

        Assert.Single((await Site.UntilAsync(batch, Final)).Payouts.DistinctBy(payout => payout.Hash));
        var lines = await account.StatementAsync();
        Assert.Equal(0.5m, lines.Sum(line => Number(line["paid"])));
        Assert.Equal(0.5m - lines.Sum(line => Number(line["fee"])), Number((await account.BalancesAsync())[0].Amount));
    }

    [Fact, OnLoop]
    public async Task Payouts_of_one_transaction_are_cancelled_only_together()
    {
        var account = await OpenAsync(42);
        var order = TestBatches.Order("b", account.Payout("one", "0.1"), account.Payout("two", "0.2"));
        await Site.SendAsync(account, order);
        Assert.Equal("b", (await account.SendAsync("two", "0.2")).Batch);
        Assert.Equal(RefusalCode.WalletSignature, (await account.SubmitAsync("two", [1])).Code());
        var dropped = await Site.Wallet.CancelBatchAsync(account.Name, "b", new ReplacementOrder { FreeId = true }, Cancellation);
        Assert.Equal([Dropped, Dropped], dropped.Value.Payouts.Select(payout => payout.State));

        Assert.Equal(BatchStates.Unsigned, (await Site.SendAsync(account, order)).Value.State);
        await account.ApproveAsync(await account.GetAsync("two"));
        await account.UntilAsync("two", Sent);
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("one")).Code());
        Assert.Equal(RefusalCode.WalletConflict, (await account.CancelAsync("two")).Code());
        Assert.Null((await Site.Wallet.CancelBatchAsync(account.Name, "b", new ReplacementOrder(), Cancellation)).Refusal);

        await account.UntilAsync("two", Cancelled);
        var events = (
            await Site.Site.Grid.Events.ListAsync(new EventQuery { Account = account.Name, Types = ["payment.cancelled"] }, Cancellation)
        ).Value;
        Assert.Equal(["one", "two"], events.Items.Select(news => news.Data.Payment!.Id));
        Assert.Equal(1 - Number((await account.GetAsync("one")).Fee!), Number((await account.BalancesAsync())[0].Amount));
    }

    [Fact, OnLoop]
    public async Task A_lost_final_block_takes_all_payouts_back_and_they_end_again_after_a_restart()
    {
        var account = await OpenAsync(43);
        await Site.SendAsync(account, TestBatches.Order("b", account.Payout("one", "0.1"), account.Payout("two", "0.2")));
        await account.ApproveAsync(await account.GetAsync("one"));
        var paid = await account.UntilAsync("two", Final);

        var height = (await Site.Bitcoin.CallAsync("getblockcount")).GetInt64();
        await Site.Bitcoin.CallAsync("invalidateblock", paid.Block!.Hash);
        for (var block = paid.Block.Number; block <= height + 1; block++)
            await Site.Bitcoin.CallAsync("generateblock", "raw(54)", new JsonArray());
        await VaultSite.UntilAsync("the alarm is raised unasked", async () => await account.AlarmAsync() is not null);
        await account.UntilAsync("two", Sent);
        await Site.RestartSiloAsync();

        var again = await account.UntilAsync("two", Final);
        Assert.Equal((paid.Hash, paid.Block), (again.Hash, Assert.Single(again.LostEnds!).Block));
        Assert.Equal(0.3m, (await account.StatementAsync()).Sum(line => Number(line["paid"])));
        Assert.Null((await account.RepairAsync()).Alarm);
    }

    [Fact, OnLoop]
    public async Task A_stranger_that_took_the_coins_of_a_batch_is_adopted_once_the_batch_is_given_up()
    {
        var policy = Site.Policy("displaced-batch");
        var key = await Site.MakeKeyAsync(policy);
        var account = await OpenAsync(0, policy.KeyId);
        var (one, two) = (account.Payout("one", "0.1"), account.Payout("two", "0.2") with { To = NewAddress() });
        var stranger = await SignOutsideAsync(account.Order("two", "0.2") with { To = two.To });
        var adoption = new Adoption { Hash = stranger.Id.ToString(), Id = "two" };

        await Site.SendAsync(account, TestBatches.Order("b", one, two));
        await account.ApproveAsync(await account.GetAsync("one"));
        await account.UntilAsync("two", Sent);
        await Site.Bitcoin.CallAsync("generateblock", "raw(53)", new JsonArray(Convert.ToHexString(stranger.ToBytes())));
        Assert.Contains("may displace", (await AdoptAsync())?.Detail, StringComparison.Ordinal);
        await account.UntilAsync("two", Unknown);
        Assert.Contains($"batch cancel {account.Name} b --give-up", (await AdoptAsync())?.Detail, StringComparison.Ordinal);

        await Site.Wallet.CancelBatchAsync(account.Name, "b", new ReplacementOrder { GiveUp = true }, Cancellation);
        Assert.Null(await AdoptAsync());
        Assert.Equal(adoption.Hash, (await account.UntilAsync("two", Final)).Hash);
        Assert.True((await account.GetAsync("one")).Abandoned);

        async Task<Refusal?> AdoptAsync() => (await Site.Wallet.AdoptAsync(account.Name, adoption, Cancellation)).Refusal;

        async Task<BitcoinTransaction> SignOutsideAsync(PaymentOrder order)
        {
            var psbt = (await Site.Wallet.PreviewAsync(account.Name, order, Cancellation)).Value.Unsigned!.Value.ToArray();
            var xpub = ExtendedPublicKey.Parse(account.Status.ExtendedPublicKey!).Value;
            var subject = new SigningSubject.Document(SigningAlgorithm.BitcoinTransaction, Hash256.Sha256(psbt), xpub);
            var done = await Site.Site.DoAsync(Site.Site.Admins.Sign(key, policy, subject, "m/84'/1'/0'"), psbt);
            return BitcoinTransaction.Parse(done.SignedBitcoin!.Transaction!.Value.Span).Value;
        }
    }

    [Theory, OnLoop]
    [InlineData("each 0.25 BTC", "'each'")]
    [InlineData("total 0.25 BTC in 1d", "too small for this signature")]
    public async Task Limits_bound_the_sum_of_the_one_signature(string limit, string words)
    {
        var rule = PolicyRule.Understand($"permit transfer {limit}").Value;
        var policy = Site.Policy(
            $"sum-{limit[..4]}",
            rules: PolicyRules.Create([rule], [new("bitcoin:testnet", "coin", "BTC", 8)], [], []).Value
        );
        await Site.MakeKeyAsync(policy);
        var account = await OpenAsync(0, policy.KeyId);
        var (one, two) = (account.Payout("one", "0.1"), account.Payout("two", "0.2"));

        Assert.Contains(words, (await Site.SendAsync(account, TestBatches.Order("b", one, two))).Refusal!.Detail, StringComparison.Ordinal);
        Assert.Null((await Site.SendAsync(account, TestBatches.Order("b", one, two with { Amount = "0.1" }))).Refusal);
    }

    private static decimal Number(string text) => decimal.Parse(text, CultureInfo.InvariantCulture);

    private static string NewAddress() =>
        BitcoinAddress.Of(LockingScript.P2wsh(RandomNumberGenerator.GetBytes(8)), BitcoinNetwork.Regtest)!.ToString();

    private async Task<TestAccount> OpenAsync(int number, KeyId? key = null)
    {
        Site.Bitcoin.Need();
        var account = await Site.OpenAsync(opening =>
            opening with
            {
                Chain = "bitcoin:regtest",
                KeyId = key ?? opening.KeyId,
                Path = $"m/84'/1'/{number}'",
            }
        );
        await Site.Bitcoin.FundAsync(BitcoinAddress.Parse(account.Status.Address).Value.Script, [BitcoinAmount.SatoshiPerBitcoin]);
        return account;
    }
}

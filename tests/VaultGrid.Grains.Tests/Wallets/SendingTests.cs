using System.Collections.Concurrent;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>What many payments of one account cost its chain's nodes.</summary>
[OnLoop]
public sealed class SendingTests(WalletSite site) : WalletTests(site)
{
    private const string Send = "eth_sendRawTransaction";
    private const int Stuck = 40;

    [Fact]
    public async Task Of_stuck_payments_only_the_first_is_sent_again_until_the_node_has_lost_them()
    {
        using var key = PrivateKey.Generate();
        var account = await OpenOwnAsync(key);
        await Site.Chain.AutomineAsync(false);
        await PayAsync(account, key, 0, Stuck);
        await account.UntilAsync($"p{Stuck - 1}", Sent);

        var resent = new ConcurrentQueue<ulong>();
        Site.Node.On(Send, call =>
        {
            var signed = EthereumTransaction.DecodeSigned(Convert.FromHexString(((string)call.Parameters[0]!)[2..])).Value;
            if (signed.RecoverSender().Value == account.Address)
                resent.Enqueue(signed.Transaction.Nonce);
            return call.PassAsync();
        });
        await Wait.UntilAsync("the first is sent three times more", () => Task.FromResult(resent.Count >= 3));
        Assert.All(resent, nonce => Assert.Equal(0UL, nonce));

        await Site.Chain.CallAsync("anvil_dropAllTransactions");
        await Wait.UntilAsync("all are sent again", () => Task.FromResult(resent.Distinct().Count() == Stuck));
        await account.UntilAsync($"p{Stuck - 1}", Final);
    }

    [Fact]
    public async Task Call_is_answered_while_the_node_says_nothing_to_a_transaction()
    {
        using var key = PrivateKey.Generate();
        var (account, answer) = (await OpenOwnAsync(key), new TaskCompletionSource());
        Site.Node.On(Send, async call =>
        {
            await answer.Task;
            await call.PassAsync();
        });

        await PayAsync(account, key, 0, 1);

        Assert.Equal(Signed, (await account.GetAsync("p0")).State);
        answer.SetResult();
        await account.UntilAsync("p0", Final);
    }

    [Fact]
    public async Task Callers_do_not_outrun_a_node_that_takes_one_transaction_at_a_time()
    {
        const int Callers = 8,
            Each = 25;
        using var key = PrivateKey.Generate();
        using var node = new SemaphoreSlim(1);
        var (account, taken) = (await OpenOwnAsync(key), 0);
        await Site.Chain.AutomineAsync(false);
        Site.Node.On(Send, async call =>
        {
            await node.WaitAsync(Cancellation);
            await Task.Delay(TimeSpan.FromMilliseconds(40), TestClock.Current, Cancellation);
            taken++;
            node.Release();
            await call.PassAsync();
        });

        await Task.WhenAll(Enumerable.Range(0, Callers).Select(caller => PayAsync(account, key, caller * Each, Each)));

        Assert.InRange((Callers * Each) - taken, 0, 64 + Callers);
        await account.UntilAsync($"p{(Callers * Each) - 1}", Final);
    }

    [Fact]
    public async Task Payments_in_blocks_leave_room_for_new_ones_before_they_are_final()
    {
        using var key = PrivateKey.Generate();
        var account = await OpenOwnAsync(key);
        await Site.Chain.AutomineAsync(false);
        await Task.WhenAll(
            Enumerable.Range(0, 16).Select(caller => PayAsync(account, key, caller * WalletLimits.Open / 16, WalletLimits.Open / 16))
        );
        Assert.Equal(RefusalCode.WalletLimit, (await account.TryAsync(account.Order("more", "0.001"))).Code());
        await Wait.UntilAsync("all are sent", async () => await NoneIsAsync(Signed));

        await Site.Chain.MineAsync();
        await Wait.UntilAsync("all are in the block", async () => await NoneIsAsync(Sent));

        Assert.Equal(Included, (await account.GetAsync("p0")).State);
        Assert.Equal(WalletLimits.Open, (await account.SendAsync("more", "0.001")).Nonce);
        await account.CancelAsync("more");
        await account.UntilAsync("p0", Final);

        async Task<bool> NoneIsAsync(string state) =>
            (await Site.Wallet.ListPaymentsAsync(account.Name, new PaymentQuery { State = state, Limit = 1 }, Cancellation))
                .Value
                .Items
                .Count == 0;
    }

    private static async Task PayAsync(TestAccount account, PrivateKey key, int first, int count)
    {
        foreach (var number in Enumerable.Range(first, count))
            Assert.Null((await account.SubmitAsync($"p{number}", Sign(key, await account.SendAsync($"p{number}", "0.001")))).Refusal);
    }
}

namespace VaultGrid.Grains.Tests.Wallets;

public sealed class RepeatedRescanTests
{
    [Theory, InlineData(false, 0), InlineData(true, 5)]
    public async Task Later_rescans_cut_short_that_of_a_person_but_not_that_of_a_restore(bool isByReplay, int credited)
    {
        await using var watch = await MemoryWatch.StartAsync();
        var (alice, bob) = (await watch.NewCustomerAsync(), watch.Chain.StrangerAddress(7));
        var (first, later) = (watch.Pay(bob, 5), watch.Pay(alice, 1));
        await watch.SettleAsync();
        await watch.NewCustomerAsync(bob);
        await watch.OrderRescanAsync(first, isByReplay);

        await watch.OrderRescanAsync(later);
        await watch.RescanAsync(later);

        Assert.Equal(credited, await watch.CreditedAsync(bob));
    }

    [Fact]
    public async Task Rescan_that_is_ordered_again_reads_its_first_blocks_again_for_a_new_address()
    {
        await using var watch = await MemoryWatch.StartAsync();
        var (alice, bob) = (await watch.NewCustomerAsync(), watch.Chain.StrangerAddress(7));
        var first = watch.Pay(bob, 5);
        watch.Pay(alice, 1);
        await watch.SettleAsync();
        await watch.OrderRescanAsync(first);

        // The rescan has passed Bob's block when it asks for a balance in Alice's.
        watch.BeforeAnswer = async method =>
        {
            if (method != "eth_getBalance")
                return;
            watch.BeforeAnswer = null;
            await watch.NewCustomerAsync(bob);
            await watch.OrderRescanAsync(first);
        };
        await watch.PollAsync();
        Assert.Null(watch.BeforeAnswer);
        await watch.SettleAsync();

        Assert.Equal((1, 5), (await watch.CreditedAsync(alice), await watch.CreditedAsync(bob)));
    }
}

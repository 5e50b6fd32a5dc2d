namespace VaultGrid.Sdk.Tests;

// The ends of payments on anvil.
public sealed partial class VerdictTests
{
    [Theory, InlineData(null), InlineData("USDC")]
    public async Task Paid_payment_is_confirmed_as_ordered_and_as_no_other_end(string? asset)
    {
        var account = await grid.OpenAsync();
        using var both = OnAnvil();
        var (payment, ordered) = await OrderAsync(both, account, Order("paid", "1.5", asset));
        await SignAsync(payment);
        var paid = await EndAsync(payment, MineAsync);

        var transfer = Assert.Single((await both.ExpectAsync(Confirmed, paid, ordered)).Transfers);
        await both.ExpectAsync(Confirmed, paid, ordered with { Nonce = null, Asset = paid.Contract ?? "eth" });
        var other = NewAddress();
        await both.ExpectAsync(Contradicted, paid with { To = other }, ordered with { To = other });
        await both.ExpectAsync(Contradicted, paid with { Amount = "1" }, ordered with { Amount = "1" });
        var swapped = paid with { Contract = asset is null ? WalletGrid.Usdc : null };
        await both.ExpectAsync(Contradicted, swapped, ordered with { Asset = asset is null ? "USDC" : null });
        await both.ExpectAsync(Contradicted, paid, ordered with { From = other });
        await both.ExpectAsync(Contradicted, paid, ordered with { Nonce = ordered.Nonce + 1 });
        if (asset is null)
            await both.ExpectAsync(Contradicted, paid, ordered with { Data = new byte[] { 1 } });
        PaymentStatus[] forged =
        [
            swapped,
            paid with
            {
                Chain = "eip155:1",
            },
            paid with
            {
                To = other,
            },
            paid with
            {
                Amount = "2",
            },
            paid with
            {
                Fee = "1",
            },
            paid with
            {
                Hash = NoHash,
            },
            paid with
            {
                Block = null,
            },
            paid with
            {
                Block = paid.Block! with { Hash = NoHash },
            },
            paid with
            {
                State = PaymentStates.Cancelled,
            },
            paid with
            {
                State = PaymentStates.Reverted,
            },
            Dropped(paid),
        ];
        foreach (var forgery in forged)
            await both.ExpectAsync(Contradicted, forgery, ordered);
        await both.ExpectAsync(Pending, paid with { Block = new(1_000_000, NoHash) }, ordered);
        await both.ExpectAsync(Unprovable, paid with { State = PaymentStates.Sent }, ordered);
        await both.ExpectAsync(Unprovable, paid, ordered with { To = "acme" });
        await both.ExpectAsync(Unprovable, Dropped(paid), ordered with { Nonce = null });

        both.Booked.Add(transfer);
        await both.ExpectAsync(Contradicted, paid with { Id = "twin" }, ordered with { Nonce = null });
    }

    [Fact]
    public async Task Cancellation_and_revert_are_confirmed_only_with_the_stored_nonce()
    {
        var account = await grid.OpenAsync();
        using var both = OnAnvil();
        await Chain.AutomineAsync(false, Cancel);
        var (first, cancelledOrder) = await OrderAsync(both, account, Order("cancelled"));
        var (second, revertedOrder) = await OrderAsync(both, account, Order("reverted"));
        await SignAsync(first);
        await SignAsync(second);
        await CancelAsync(first);
        await InPoolAsync(first);
        await Chain.CallAsync("anvil_setCode", second.To, "0x60006000fd");
        var (cancelled, reverted) = (await EndAsync(first, MineAsync), await EndAsync(second, MineAsync));
        Assert.Equal((PaymentStates.Cancelled, PaymentStates.Reverted), (cancelled.State, reverted.State));

        foreach (var (end, ordered) in new[] { (cancelled, cancelledOrder), (reverted, revertedOrder) })
        {
            await both.ExpectAsync(Confirmed, end, ordered);
            await both.ExpectAsync(Confirmed, Dropped(end), ordered);
            await both.ExpectAsync(Unprovable, end, ordered with { Nonce = null });
            await both.ExpectAsync(Contradicted, end, ordered with { Nonce = 7 });
            await both.ExpectAsync(Contradicted, end with { State = PaymentStates.Final }, ordered);
        }

        async Task InPoolAsync(PaymentStatus payment)
        {
            var hash = (await UntilAsync(payment, _ => true)).Transactions[^1].Hash;
            await Wait.UntilAsync("its cancellation is sent", async () =>
                $"{await Chain.CallAsync("txpool_content")}".Contains(hash!, StringComparison.Ordinal)
            );
        }
    }

    [Fact]
    public async Task Drop_is_unprovable_until_another_payment_has_used_its_nonce_for_good()
    {
        var account = await grid.OpenAsync();
        using var both = OnAnvil();
        var order = Order("dropped");
        var (payment, ordered) = await OrderAsync(both, account, order);
        var dropped = await Wallet.CancelAsync(account.Name, payment.Id, new(), Cancel).Must();
        await both.ExpectAsync(Unprovable, dropped, ordered);

        var (twin, twinOrder) = await OrderAsync(both, account, order with { Id = "twin" });
        Assert.Equal(ordered.Nonce, twin.Nonce);
        await SignAsync(twin);
        await UntilAsync(twin, now => now.State == PaymentStates.Included);
        await both.ExpectAsync(Pending, dropped, ordered);

        var paid = await EndAsync(twin, MineAsync);
        await both.ExpectAsync(Confirmed, dropped with { Amount = "2" }, ordered with { Amount = "2" });
        await both.ExpectAsync(Contradicted, dropped, ordered);
        both.Booked.UnionWith((await both.ExpectAsync(Confirmed, paid, twinOrder)).Transfers);
        await both.ExpectAsync(Confirmed, dropped, ordered);

        // Anvil keeps 128 states.
        await MineAsync(140);
        await both.ExpectAsync(Unprovable, dropped, ordered);
    }

    [Theory, InlineData(0, Confirmed), InlineData(1, Unprovable)]
    public async Task Token_that_delivers_too_little_is_refunded_only_if_nothing_arrived(int units, VerdictKind kind)
    {
        var account = await grid.OpenAsync();
        using var both = OnAnvil();
        await Chain.AutomineAsync(false, Cancel);
        var (payment, ordered) = await OrderAsync(both, account, Order("short", "1", "USDC"));
        await SignAsync(payment);

        // For one block, the token only logs Transfer(caller, payee, units).
        const string Topic = "ddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef";
        var code = (await Chain.CallAsync("eth_getCode", WalletGrid.Usdc, "latest")).GetString();
        await Chain.CallAsync("anvil_setCode", WalletGrid.Usdc, $"0x60{units:x2}60005273{payment.To[2..]}337f{Topic}60206000a300");
        await MineAsync(1);
        await Chain.CallAsync("anvil_setCode", WalletGrid.Usdc, code);
        var reverted = await EndAsync(payment, MineAsync);

        Assert.Equal(PaymentStates.Reverted, reverted.State);
        await both.ExpectAsync(kind, reverted, ordered);
        await both.ExpectAsync(kind, Dropped(reverted), ordered);
        await both.ExpectAsync(Contradicted, reverted with { State = PaymentStates.Final }, ordered);
    }
}

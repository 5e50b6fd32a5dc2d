using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Sdk.Tests;

/// <summary>What a backend can rely on. It runs against the grid in memory and against a real one, so that the two can't drift.</summary>
public abstract partial class WalletConformance
{
    protected abstract IVaultGrid Grid { get; }

    protected abstract IOwnCallWallet OwnCalls { get; }

    /// <summary>An account with 100 ETH, a million USDC, and <see cref="ProcessGrid.RulesFor"/>.</summary>
    protected string Account { get; set; } = "";

    protected virtual string Usdc => WalletGrid.Usdc;

    /// <summary>The path below which the account's addresses are.</summary>
    protected virtual string Branch => "m/44'/60'/0'/0";

    protected IWallet Wallet => Grid.Wallet;

    [Fact]
    public async Task A_payment_goes_from_its_order_to_final_with_an_event_for_each_state()
    {
        NeedWaitingTransactions();
        var start = await NowAsync();
        var order = Order("WD-1001", "1.50", "usdc");
        var ordered = await Wallet.SendAsync(Account, order, Cancel).Must();
        Assert.Equal(
            (Unsigned, "1.5", "USDC", Usdc, "ETH", 0, $"payment WD-1001 of {Account}"),
            (ordered.State, ordered.Amount, ordered.Asset, ordered.Contract, ordered.Coin, ordered.Nonce, ordered.Purpose)
        );
        Assert.Contains("1.5 USDC", Assert.Single(ordered.Effects), StringComparison.Ordinal);
        Assert.Equal(("1000000", "999998.5"), await BalanceAsync("USDC"));
        Assert.Equal(order.Id, (await Wallet.FindPaymentAsync(ordered.RequestId!.Value, Cancel).Must()).Id);

        await ApproveAsync(ordered.RequestId.Value);
        await UntilAsync(order.Id, Sent);
        await MineAsync();
        await UntilAsync(order.Id, Included);
        var paid = await SettledAsync(order.Id);
        Assert.Equal(Final, paid.State);
        Assert.True(paid is { Hash: not null, Block: not null, Fee: not null, Unsigned: null });
        Assert.Equal(("999998.5", "999998.5"), await BalanceAsync("USDC"));
        Assert.Equal(RefusalCode.WalletConflict, await Wallet.CancelAsync(Account, order.Id, new(), Cancel).Code());

        var events = await EventsAsync(start, "payment");
        Assert.Equal([Unsigned, Signed, Sent, Included, Final], events.Select(each => each.Data.Payment!.State));
        Assert.All(events, each => Assert.Equal($"payment.{each.Data.Payment!.State}", each.Type));
        Assert.Equal(events.Select(each => each.Version).Distinct().Order(), events.Select(each => each.Version));
    }

    [Theory]
    [InlineData("WD-1002")]
    [InlineData("01ARZ3NDEKTSV4RRFFQ69G5FAV")]
    [InlineData("po_1AbC")]
    public async Task An_id_is_paid_once_and_has_one_spelling(string id)
    {
        var (order, twin) = (Order(id), id.ToLowerInvariant());
        var ordered = await Wallet.SendAsync(Account, order, Cancel).Must();
        Assert.Equal(id, (await Wallet.GetPaymentAsync(Account, id, Cancel).Must()).Id);
        var respelt = order with { Amount = "1.0", Asset = "ETH", To = order.To.ToLowerInvariant() };
        Assert.Equal(ordered.RequestId, (await Wallet.SendAsync(Account, respelt, Cancel).Must()).RequestId);

        Assert.Equal(RefusalCode.WalletConflict, await Wallet.SendAsync(Account, order with { Amount = "2" }, Cancel).Code());
        Assert.Equal(RefusalCode.WalletConflict, await Wallet.SendAsync(Account, order with { Id = twin }, Cancel).Code());
        Assert.Equal(RefusalCode.ResourceUnknown, await Wallet.GetPaymentAsync(Account, twin, Cancel).Code());
        Assert.Equal(RefusalCode.ResourceUnknown, await Wallet.CancelAsync(Account, twin, new(), Cancel).Code());

        Assert.Equal(Dropped, (await Wallet.CancelAsync(Account, id, new(), Cancel).Must()).State);
        Assert.Equal(Dropped, (await Wallet.SendAsync(Account, order, Cancel).Must()).State);
    }

    [Fact]
    public async Task A_wrong_order_is_refused_by_its_code_and_takes_nothing()
    {
        var good = Order("good");
        (PaymentOrder, RefusalCode)[] refused =
        [
            (good with { Id = "a b" }, RefusalCode.InputMalformed),
            (good with { Id = "_a" }, RefusalCode.InputMalformed),
            (good with { Id = new string('A', 65) }, RefusalCode.InputMalformed),
            (good with { Amount = "101" }, RefusalCode.ChainFunds),
            (good with { Amount = "1000001", Asset = "USDC" }, RefusalCode.ChainFunds),
            (good with { Amount = "1,5" }, RefusalCode.InputMalformed),
            (good with { Amount = "0.0000001", Asset = "USDC" }, RefusalCode.InputMalformed),
            (good with { Asset = "DOGE" }, RefusalCode.ChainUnknown),
            (good with { To = good.To[..^1] }, RefusalCode.WalletPayee),
            (good with { Purpose = "a\u202eb" }, RefusalCode.InputMalformed),
            (good with { FeeCeiling = "0.000000000001" }, RefusalCode.ChainFee),
            (good with { Expires = DateTimeOffset.UtcNow.AddDays(8) }, RefusalCode.RequestExpiryTooFar),
            (good with { Expires = DateTimeOffset.UtcNow.AddDays(-1) }, RefusalCode.RequestExpired),
            (good with { Data = new byte[] { 1, 2, 3, 4 } }, RefusalCode.PolicyRules),
        ];
        foreach (var (order, code) in refused)
            Assert.Equal((order, code), (order, await Wallet.SendAsync(Account, order, Cancel).Code()));
        Assert.Equal(RefusalCode.ResourceUnknown, await Wallet.SendAsync("nobody", good, Cancel).Code());
        Assert.Equal(RefusalCode.InputMalformed, await Wallet.SendAsync("Nobody", good, Cancel).Code());
        Assert.Equal(0, (await Wallet.PreviewAsync(Account, good, Cancel).Must()).Nonce);
        Assert.Empty((await Wallet.ListPaymentsAsync(Account, new(), Cancel).Must()).Items);
    }

    [Fact]
    public async Task A_payment_says_what_blocks_it_and_its_approvals_fill_that_gap()
    {
        var first = await Wallet.SendAsync(Account, Order("first"), Cancel).Must();
        var second = await Wallet.SendAsync(Account, Order("second") with { FillGaps = true }, Cancel).Must();
        await ApproveAsync(second.RequestId!.Value);
        var blockage = await Wait.ForAsync("what blocks it", async () => (await UntilAsync("second", Signed)).BlockedBy);
        Assert.Equal(new PaymentBlockage(0, "first", first.RequestId), blockage);

        await Wallet.CancelAsync(Account, "first", new(), Cancel).Must();
        Assert.Equal(Final, (await SettledAsync("second")).State);
        Assert.True((await Wallet.GetPaymentAsync(Account, "gap-0-3", Cancel).Must()).FillsGap);
    }

    [Fact]
    public async Task Payments_are_sent_in_the_order_of_their_nonces_and_a_gap_is_filled()
    {
        await Wallet.SendAsync(Account, Order("first"), Cancel).Must();
        var second = await Wallet.SendAsync(Account, Order("second"), Cancel).Must();
        await ApproveAsync(second.RequestId!.Value);
        await UntilAsync("second", Signed);

        await Wallet.CancelAsync(Account, "first", new(), Cancel).Must();
        var filler = await UntilAsync("gap-0-3", Unsigned);
        Assert.Equal(("0", 0), (filler.Amount, filler.Nonce));
        await ApproveAsync(filler.RequestId!.Value);
        Assert.Equal(Final, (await SettledAsync("second")).State);

        var page = await Wallet.ListPaymentsAsync(Account, new() { Limit = 2 }, Cancel).Must();
        var rest = await Wallet.ListPaymentsAsync(Account, new() { After = page.Next }, Cancel).Must();
        Assert.Equal(["gap-0-3", "second", "first"], page.Items.Concat(rest.Items).Select(payment => payment.Id));
        Assert.Null(rest.Next);
        var dropped = await Wallet.ListPaymentsAsync(Account, new PaymentQuery { State = Dropped }, Cancel).Must();
        Assert.Equal("first", Assert.Single(dropped.Items).Id);
    }

    [Fact]
    public async Task A_rejected_payment_is_dropped_and_says_by_whom_and_why()
    {
        var ordered = await Wallet.SendAsync(Account, Order("doubted"), Cancel).Must();

        await RejectAsync(ordered.RequestId!.Value, "paid already");

        var dropped = await UntilAsync("doubted", Dropped);
        Assert.Equal((true, "rejected by admin/1: paid already", null), (dropped.Rejected, dropped.Detail, dropped.IdIsFree));
    }

    [Fact]
    public async Task A_payment_in_no_block_is_sped_up_once_and_cancelled()
    {
        NeedWaitingTransactions();
        await ApproveAsync((await Wallet.SendAsync(Account, Order("slow", "7", "USDC"), Cancel).Must()).RequestId!.Value);
        var faster = new ReplacementOrder { Replaces = (await UntilAsync("slow", Sent)).Hash };
        await Wallet.SpeedUpAsync(Account, "slow", faster, Cancel).Must();
        Assert.Equal(2, (await Wallet.SpeedUpAsync(Account, "slow", faster, Cancel).Must()).Transactions.Count);
        Assert.Equal(RefusalCode.WalletConflict, await Wallet.CancelAsync(Account, "slow", new() { FreeId = true }, Cancel).Code());

        Assert.True((await Wallet.CancelAsync(Account, "slow", new(), Cancel).Must()).Transactions[^1].Cancels);
        await UntilAsync("slow", Sent);
        Assert.Equal(Cancelled, (await SettledAsync("slow")).State);
        Assert.Equal(("1000000", "1000000"), await BalanceAsync("USDC"));
    }

    [Fact]
    public async Task An_own_call_pays_within_its_permit_and_gives_the_id_back_beyond_it()
    {
        Assert.Equal(RefusalCode.PolicyRules, await OwnCalls.PayAsync(Account, Order("own", "6", "USDC"), Cancel).Code());
        Assert.True((await Wallet.GetPaymentAsync(Account, "own", Cancel).Must()).IdIsFree);

        var order = Order("own", "5", "USDC");
        var signed = await OwnCalls.PayAsync(Account, order, Cancel).Must();
        Assert.True(signed is { RequestId: null, Hash: not null, Nonce: 0 });
        Assert.Equal(signed.Hash, (await OwnCalls.PayAsync(Account, order, Cancel).Must()).Hash);
        Assert.Equal(Final, (await SettledAsync("own")).State);
    }

    /// <summary>Skips the test where each transaction is mined at once.</summary>
    protected virtual void NeedWaitingTransactions() { }

    /// <summary>Skips the test where no block can be taken back.</summary>
    protected virtual void NeedReorganisations() { }

    /// <summary>Has a quorum approve a request.</summary>
    protected abstract Task ApproveAsync(RequestId request);

    protected abstract Task RejectAsync(RequestId request, string reason);

    /// <summary>Mines one block.</summary>
    protected abstract Task MineAsync();

    /// <summary>Mines until what has been sent by now is final.</summary>
    protected abstract Task SettleAsync();

    /// <summary>Has somebody pay an address in a new block.</summary>
    protected abstract Task DepositAsync(string address, string amount, string asset);

    /// <summary>Has the chain lose the newest block, which has this deposit.</summary>
    protected abstract Task LoseAsync(DepositStatus deposit);

    private Task<PaymentStatus> UntilAsync(string id, string state) =>
        Wait.ForAsync($"{id} to be {state}", async () =>
            (await Wallet.GetPaymentAsync(Account, id, Cancel)).Is(out var payment, out _) && payment.State == state ? payment : null
        );

    protected Task<PaymentStatus> SettledAsync(string id) => Wait.ForAsync($"the end of {id}", async () =>
        {
            await SettleAsync();
            return await Wallet.GetPaymentAsync(Account, id, Cancel).Must() is var payment && IsEnd(payment.State) ? payment : null;
        });

    private async Task<(string, string)> BalanceAsync(string asset)
    {
        var balance = (await Wallet.GetBalancesAsync(Account, Cancel).Must()).Items.Single(each => each.Asset == asset);
        return (balance.Amount, balance.Available);
    }

    private async Task<string> NowAsync() => (await Grid.Events.ListAsync(new() { After = EventQuery.Now }, Cancel).Must()).Next;

    private async Task<List<GridEvent>> EventsAsync(string after, string type)
    {
        var events = new List<GridEvent>();
        await foreach (
            var page in Grid.Events.FollowPagesAsync(
                new()
                {
                    After = after,
                    Types = [type],
                    Account = Account,
                    Limit = 2,
                },
                Cancel
            )
        )
        {
            events.AddRange(page.Items);
            if (!page.More)
                break;
        }

        return events;
    }
}

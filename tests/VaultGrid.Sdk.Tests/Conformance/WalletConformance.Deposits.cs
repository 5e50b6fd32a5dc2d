namespace VaultGrid.Sdk.Tests;

// Addresses, deposits and the feed.
public abstract partial class WalletConformance
{
    [Fact]
    public async Task A_customer_keeps_one_address()
    {
        var issued = await Wallet.GetAddressesAsync(Account, ["bob", "Alice@example", "bob"], null, Cancel).Must();
        Assert.Equal(issued[0], issued[2]);
        Assert.NotEqual(issued[0].Address, issued[1].Address);
        Assert.Equal(issued[0].Address, (await Wallet.GetAddressAsync(Account, "bob", null, Cancel).Must()).Address);
        Assert.Equal(RefusalCode.InputMalformed, await Wallet.GetAddressAsync(Account, "b o b", null, Cancel).Code());

        var account = await Wallet.GetAccountAsync(Account, Cancel).Must();
        Assert.Equal($"{Branch}/{DepositPaths.IndexOf(account.Address, "bob", 0)}", issued[0].Path);
        var listed = await Wallet.ListAddressesAsync(Account, new(), Cancel).Must();
        Assert.Equal(["Alice@example", "bob"], listed.Items.Select(address => address.Reference));
        Assert.True((await Wallet.GetWatchAsync(Account, Cancel).Must()).IsWatched);
    }

    [Theory]
    [InlineData("ETH")]
    [InlineData("USDC")]
    public async Task A_deposit_is_seen_and_then_final_once(string asset)
    {
        var start = await NowAsync();
        var alice = await Wallet.GetAddressAsync(Account, "alice", null, Cancel).Must();
        var following = Grid.Events.FollowAsync(
            new()
            {
                After = start,
                Types = [EventTypes.DepositFinal],
                Account = Account,
            },
            Cancel
        );
        var credited = following.FirstAsync(IsAlices, Cancel);

        await DepositAsync(alice.Address, "2.50", asset);
        var seen = await DepositInAsync(DepositStates.Seen);
        Assert.Equal(("alice", alice.Address, "2.5", asset), (seen.Reference, seen.Address, seen.Amount, seen.Asset));
        Assert.False(credited.IsCompleted);

        await SettleAsync();
        var final = await credited.AsTask().WaitAsync(TimeSpan.FromMinutes(3), Cancel);
        Assert.Equal((seen.Id, DepositStates.Final), (final.Data.Deposit!.Id, final.Data.Deposit.State));
        Assert.Equal(final.Id, (await Grid.Events.GetAsync(final.Cursor, Cancel).Must()).Id);
        await SettleAsync();
        Assert.Equal(
            [EventTypes.DepositSeen, EventTypes.DepositFinal],
            (await EventsAsync(start, "deposit")).Where(IsAlices).Select(each => each.Type)
        );
        Assert.Equal(("100", "100"), await BalanceAsync("ETH"));
    }

    [Fact]
    public async Task A_lost_deposit_never_becomes_final()
    {
        NeedReorganisations();
        var start = await NowAsync();
        await DepositAsync((await Wallet.GetAddressAsync(Account, "alice", null, Cancel).Must()).Address, "1", "ETH");
        await LoseAsync(await DepositInAsync(DepositStates.Seen));
        await SettleAsync();
        await DepositInAsync(DepositStates.Lost);
        Assert.Equal(
            [EventTypes.DepositSeen, EventTypes.DepositLost],
            (await EventsAsync(start, "deposit")).Where(IsAlices).Select(each => each.Type)
        );
    }

    [Fact]
    public async Task A_payout_to_a_deposit_address_is_a_deposit()
    {
        var alice = await Wallet.GetAddressAsync(Account, "alice", null, Cancel).Must();
        await OwnCalls.PayAsync(Account, Order("to-alice") with { To = alice.Address }, Cancel).Must();
        var paid = await SettledAsync("to-alice");
        Assert.Equal(paid.Hash, (await DepositInAsync(DepositStates.Final)).Hash);
    }

    [Fact]
    public async Task A_wrong_question_to_the_feed_is_refused()
    {
        var now = await NowAsync();
        var foreign = now[..^1] + (now[^1] == '1' ? '2' : '1');
        (EventQuery, RefusalCode)[] refused =
        [
            (new() { After = foreign }, RefusalCode.CursorUnknown),
            (new() { After = "yesterday" }, RefusalCode.PageInvalid),
            (new() { Types = ["deposit.finished"] }, RefusalCode.InputMalformed),
            (new() { Limit = PageQuery.LimitMax + 1 }, RefusalCode.PageInvalid),
            (new() { Wait = TimeSpan.FromMinutes(1) }, RefusalCode.PageInvalid),
        ];
        foreach (var (query, code) in refused)
            Assert.Equal((query, code), (query, await Grid.Events.ListAsync(query, Cancel).Code()));
    }

    // A real account's funding may be a deposit too.
    private static bool IsAlices(GridEvent news) => news.Data.Deposit!.Reference == "alice";

    private Task<DepositStatus> DepositInAsync(string state) =>
        Wait.ForAsync($"a deposit that is {state}", async () =>
            (await Wallet.ListDepositsAsync(Account, new() { State = state, Reference = "alice" }, Cancel).Must()).Items.SingleOrDefault()
        );
}

using System.Globalization;
using VaultGrid.Simulation;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>Rules and a reviewer block and freeze deposits. The chain and the feed show what stays, and what is credited.</summary>
[OnLoop, Long]
public sealed class ReviewedDepositTests : SimulatedDeskTests
{
    private MemoryChain Ledger => Chain.Ledger;

    /// <summary>The rules block a listed sender's one coin, and the reviewer his three.</summary>
    [Theory, InlineData("evm"), InlineData("bitcoin")]
    public async Task Sweeps_leave_just_the_blocked_amounts(string chain)
    {
        await OpenAsync($"{chain}+treasury+screening+slow-polls");
        var address = await AddressOfAsync("dusted");
        Ledger.Pay(address, Chain.Coin.Units(5));
        Business.Listed.Pay(address, Chain.Coin, 1);
        var dust = await UntilAsync("dusted", "1", DepositStates.Blocked);
        Business.Listed.Pay(address, Chain.Coin, 3);
        var large = await UntilAsync("dusted", "3", DepositStates.Held);
        await DecideAsync(large, ReviewDecision.Block);

        await SweepDownToAsync(address, 4);
        var watch = (await Wallet.GetWatchAsync(Desk.Hot.Name, VaultSite.Cancellation)).Value;
        Assert.True(watch.LeftOut is [{ State: DepositStates.Blocked, Amount: "4", Deposits: 2 }], "nothing says what sweeps leave out");
        await DemandEventsAsync(dust, "held refused blocked");
    }

    /// <summary>One deposit is frozen within an unsigned sweep, and one after its sweep. Then the database forgets that.</summary>
    [Theory, InlineData("evm"), InlineData("bitcoin")]
    public async Task Frozen_amount_stays_held_through_sweeps_and_lost_databases(string chain)
    {
        await OpenAsync($"{chain}+treasury+screening+slow-polls");
        var address = await AddressOfAsync("alerted");
        Ledger.Pay(address, Chain.Coin.Units(2));
        var early = await UntilAsync("alerted", "2", DepositStates.Final);
        Ledger.Pay(address, Chain.Coin.Units(3));
        var late = await UntilAsync("alerted", "3", DepositStates.Final);
        var begun = (await Wallet.SweepAsync(Desk.Hot.Name, new(), VaultSite.Cancellation)).Value.Items;
        Assert.True(begun.Any(sweep => sweep.Deposits.Contains(early) && sweep.Transfer is not null), "no sweep has begun");
        await DecideAsync(early, ReviewDecision.Freeze);
        await SweepDownToAsync(address, 2);

        await Scene.Mishaps.CopyAsync();
        await DecideAsync(late, ReviewDecision.Freeze);
        await DemandKeptAsync(3);
        await Scene.Mishaps.FailOverAsync(Scene.World.Dice.For("forgotten freeze"));
        await InsistAsync("the repair", () => Business.Operator.RepairAsync(mayAcceptLacks: false));
        await UntilAsync("alerted", "3", DepositStates.Frozen);
        await DemandKeptAsync(3);

        await DecideAsync(late, ReviewDecision.Clear);
        await DemandKeptAsync(0);
        await DemandEventsAsync(late, "held final frozen unfrozen");

        await Scene.Mishaps.LoseDatabaseAsync(Scene.World.Dice.For("lost freeze"));
        await InsistAsync("the operator's round", Scene.AttendAsync);
        await UntilAsync("alerted", "2", DepositStates.Frozen);
        await UntilAsync("alerted", "3", DepositStates.Final);
        await SweepDownToAsync(address, 2);
        if (!Chain.IsBitcoin)
            await FreezeBesideTheWalletAsync();
    }

    [Fact]
    public async Task Refusal_outlives_a_failover_after_which_the_screener_would_clear()
    {
        await OpenAsync("evm+treasury+screening+slow-polls");
        Business.Screener.IsAway = true;
        Ledger.Pay(await AddressOfAsync("doubted"), Chain.Coin.Units(3));
        var deposit = await UntilAsync("doubted", "3", DepositStates.Held);
        await Scene.Mishaps.CopyAsync();
        await DecideAsync(deposit, ReviewDecision.Refuse);
        var refused = await NewestEventAsync(deposit);

        await Scene.Mishaps.FailOverAsync(Scene.World.Dice.For("forgotten refusal"));
        Business.Screener.IsAway = false;
        await Scene.World.SleepAsync(60);

        await DemandEventsAsync(deposit, "held refused");
        Assert.True((await NewestEventAsync(deposit)).Version > refused.Version, "a receiver would discard the event");
    }

    [Theory, InlineData("evm", false), InlineData("evm", true), InlineData("bitcoin", false), InlineData("bitcoin", true)]
    public async Task Frozen_deposit_is_refused_and_returned_without_being_called_clean(string chain, bool isSwept)
    {
        var deposit = await OpenWithDepositAsync(chain);
        if (isSwept)
            await SweepDownToAsync(await AddressOfAsync("alerted"), 0);
        await Scene.Mishaps.CopyAsync();

        await FreezeAndRefuseAsync(deposit);
        await DemandKeptAsync(isSwept ? 2 : 0);
        await ReturnAsync(deposit);
        if (!isSwept)
            return;

        await Scene.Mishaps.FailOverAsync(Scene.World.Dice.For("forgotten return"));
        await Scene.World.SleepAsync(120);
        await InsistAsync("the repair", () => Business.Operator.RepairAsync(mayAcceptLacks: false));

        // The watcher may have read the return's block before the account had the return back. It looks again at the next payment.
        await Business.Withdrawals.FollowAsync(Business.Orders.Small(Desk.Hot));
        await UntilAsync("alerted", "2", DepositStates.Returned);
        await DemandKeptAsync(0);
        await DemandEventsAsync(deposit, "held final frozen refused returned");
    }

    [Theory, InlineData("evm"), InlineData("bitcoin")]
    public async Task Frozen_deposit_that_was_swept_is_returned_when_little_else_is_left(string chain)
    {
        var deposit = await OpenWithDepositAsync(chain);
        await SweepDownToAsync(await AddressOfAsync("alerted"), 0);
        await FreezeAndRefuseAsync(deposit);
        var rest = new PaymentOrder
        {
            Id = "rest",
            To = Ledger.StrangerAddress(904),
            Amount = "119.5",
            Unlisted = true,
        };
        await OrderAndApproveAsync(Desk.Hot.Name, rest);
        await InsistAsync("the rest has left", async () =>
        {
            var payment = await Wallet.GetPaymentAsync(Desk.Hot.Name, rest.Id, VaultSite.Cancellation).OrSetback();
            Setbacks.Unless(payment.State == PaymentStates.Final, $"{payment.State}: {payment.Detail}");
        });

        await ReturnAsync(deposit);
    }

    [Fact]
    public async Task Frozen_deposit_that_was_swept_out_of_its_account_is_returned_from_that_account()
    {
        var deposit = await OpenWithDepositAsync("evm");
        var sweeper = await Sweeper.OpenAsync(Desk.Grid, Desk.Backend, Desk.Hot.Name, Desk.Verifier, VaultSite.Cancellation).OrSetback();
        await InsistAsync("the sweep", async () =>
        {
            await sweeper.SweepAsync(new() { To = Desk.Accounts[1].Address }, VaultSite.Cancellation).OrSetback();
            var sweeps = await Wallet.ListSweepsAsync(Desk.Hot.Name, new(), VaultSite.Cancellation).OrSetback();
            Setbacks.Unless(sweeps.Items is [{ State: "final" }], string.Join("; ", sweeps.Items));
        });

        await FreezeAndRefuseAsync(deposit);
        await ReturnAsync(deposit);
    }

    private static decimal Coins(string amount) => decimal.Parse(amount, CultureInfo.InvariantCulture);

    // Most of a deposit leaves by a signature from before its freeze, which no sweep knows of.
    private async Task FreezeBesideTheWalletAsync()
    {
        var hot = (await Wallet.GetAccountAsync(Desk.Hot.Name, VaultSite.Cancellation)).Value;
        var issued = (await Wallet.GetAddressAsync(Desk.Hot.Name, "moved", null, VaultSite.Cancellation)).Value;
        Ledger.Pay(issued.Address, Chain.Coin.Units(4));
        var deposit = await UntilAsync("moved", "4", DepositStates.Final);
        var signer = new PlainSigner(Scene, hot with { Path = issued.Path });
        var refusal = await signer.RequestAsync(PlainSigner.Transaction(0, hot.Address, Chain.Coin.Units(3), []));
        Assert.True(refusal is null, $"a cleared deposit can't be moved: {refusal?.Detail}");
        await DecideAsync(deposit, ReviewDecision.Freeze);
        await DemandKeptAsync(0);

        await InsistAsync("the move", async () =>
        {
            await signer.SendKeptAsync();
            Setbacks.Unless(Ledger.BalanceOf(issued.Address) < Chain.Coin.Units(1), "it is in no block");
        });
        var rest = Ledger.BalanceOf(issued.Address);
        var moved = 4 - ((decimal)rest / (decimal)Chain.Coin.Units(1));
        await DemandKeptAsync(moved);

        Ledger.Pay(issued.Address, Chain.Coin.Units(2));
        await UntilAsync("moved", "2", DepositStates.Final);
        await InsistAsync("the next deposit is swept", async () =>
        {
            Setbacks.Unless(await Business.Deposits.SweepAsync(Desk.Hot) is [], "a sweep is under way");
            Setbacks.Unless(Ledger.BalanceOf(issued.Address) < rest + Chain.Coin.Units(1), "no sweep begins");
        });
        Assert.True(Ledger.BalanceOf(issued.Address) >= rest, "a sweep has taken the rest of a frozen deposit");
        await DemandKeptAsync(moved);
        await DecideAsync(deposit, ReviewDecision.Clear);
        await DemandKeptAsync(0);
    }

    private async Task<string> OpenWithDepositAsync(string chain)
    {
        await OpenAsync($"{chain}+treasury+screening+slow-polls");
        Ledger.Pay(await AddressOfAsync("alerted"), Chain.Coin.Units(2));
        return await UntilAsync("alerted", "2", DepositStates.Final);
    }

    private async Task FreezeAndRefuseAsync(string deposit)
    {
        await DecideAsync(deposit, ReviewDecision.Freeze);
        await DecideAsync(deposit, ReviewDecision.Refuse);
        await UntilAsync("alerted", "2", DepositStates.Frozen);
    }

    private async Task OrderAndApproveAsync(string payer, PaymentOrder order)
    {
        var ordered = await new OrderVerifier(Desk.Grid, Desk.Verifier).SendAsync(payer, order, VaultSite.Cancellation).OrSetback();
        await Scene.Estate.Admins.ApproveAsync(Scene.Estate.Home, ordered.Status.RequestId!.Value);
    }

    private async Task ReturnAsync(string deposit)
    {
        var order = new PaymentOrder
        {
            Id = DepositReturns.IdsOf(deposit).First(),
            To = Ledger.StrangerAddress(903),
            Amount = PaymentOrder.All,
            Unlisted = true,
        };
        await InsistAsync("the order", async () => await OrderAndApproveAsync((await Business.Reviews.FindAsync(deposit)).Payer!, order));
        await UntilAsync("alerted", "2", DepositStates.Returned);
        Assert.InRange(Chain.Coin.BalanceOf(order.To), 1.99m, 2);
        await DemandKeptAsync(0);
        await DemandEventsAsync(deposit, "held final frozen refused returned");
    }

    private async Task<string> AddressOfAsync(string customer) =>
        (await Wallet.GetAddressAsync(Desk.Hot.Name, customer, null, VaultSite.Cancellation)).Value.Address;

    private async Task<string> UntilAsync(string customer, string amount, string state)
    {
        DepositStatus? found = null;
        await InsistAsync($"{amount} of {customer} are {state}", async () =>
        {
            var listed = await Wallet
                .ListDepositsAsync(Desk.Hot.Name, new() { Reference = customer, State = state }, VaultSite.Cancellation)
                .OrSetback();
            found = listed.Items.SingleOrDefault(deposit => deposit.Amount == amount);
            Setbacks.Unless(found is not null, "no such deposit is listed");
        });
        return found?.Id ?? "";
    }

    private Task DecideAsync(string deposit, ReviewDecision decision) =>
        InsistAsync($"{decision} {deposit}", () => Business.Reviews.DecideAsync(deposit, decision));

    private Task SweepDownToAsync(string address, int coins) => InsistAsync($"all but {coins} are swept", async () =>
        {
            var sweeps = await Business.Deposits.SweepAsync(Desk.Hot);
            Assert.True(Ledger.BalanceOf(address) >= Chain.Coin.Units(coins), $"a sweep has left less than {coins} at {address}");
            Setbacks.Unless(
                sweeps.Count == 0,
                string.Join("; ", sweeps.Select(sweep => $"{sweep.State} {sweep.Detail ?? sweep.Transfer?.Detail}"))
            );
            Setbacks.Unless(Ledger.BalanceOf(address) < Chain.Coin.Units(coins + 1), "no sweep begins");
        });

    private Task DemandKeptAsync(decimal coins) => InsistAsync($"the account keeps {coins}", async () =>
        {
            var balance = (await Wallet.GetBalancesAsync(Desk.Hot.Name, VaultSite.Cancellation).OrSetback()).Items[0];
            Setbacks.Unless(
                Coins(balance.Amount) - Coins(balance.Available) == coins,
                $"{balance.Available} of {balance.Amount} are available"
            );
            var most = new PaymentOrder
            {
                Id = "most",
                To = Ledger.StrangerAddress(902),
                Amount = (Coins(balance.Amount) - 0.1m).ToString(CultureInfo.InvariantCulture),
                Unlisted = true,
            };
            var refusal = (await Wallet.PreviewAsync(Desk.Hot.Name, most, VaultSite.Cancellation)).Refusal;
            Setbacks.Unless(
                coins == 0 ? refusal is null : refusal?.Code == RefusalCode.ChainFunds,
                refusal?.Detail ?? "frozen funds would be paid"
            );
        });

    private async Task<GridEvent> NewestEventAsync(string deposit)
    {
        var feed = await Desk.Grid.Events.ListAsync(new() { Types = ["deposit"] }, VaultSite.Cancellation).OrSetback();
        return feed.Items.Last(news => news.Data.Deposit!.Id == deposit);
    }

    private Task DemandEventsAsync(string deposit, string expected) => InsistAsync($"the feed says {expected}", async () =>
        {
            var feed = await Desk
                .Grid.Events.ListAsync(new() { Account = Desk.Hot.Name, Limit = PageQuery.LimitMax }, VaultSite.Cancellation)
                .OrSetback();
            var own = feed.Items.Where(news => news.Data.Deposit?.Id == deposit && news.Type != EventTypes.DepositSeen);
            var told = string.Join(' ', own.Select(news => news.Type["deposit.".Length..]));
            Setbacks.Unless(told == expected, $"it says {told}");
        });
}

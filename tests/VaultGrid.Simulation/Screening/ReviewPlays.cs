using System.Globalization;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>Rules and a reviewer block and freeze deposits. The chain and the feed show what stays, and what is credited.</summary>
internal sealed class ReviewPlays(Scene scene)
{
    private const int Tries = 25;

    private Desk Desk => scene.Business!.Desk;

    private IWallet Wallet => Desk.Grid.Wallet;

    private MemoryChain Ledger => Desk.Chain.Ledger;

    /// <summary>The rules block a listed sender's one coin, and the reviewer his three.</summary>
    public async Task BlockAsync()
    {
        var address = await AddressOfAsync("dusted");
        Ledger.Pay(address, Desk.Chain.Units(5));
        scene.Business!.Judge.Listed.Pay(address, 1);
        var dust = await UntilAsync("dusted", "1", DepositStates.Blocked);
        scene.Business.Judge.Listed.Pay(address, 3);
        var large = await UntilAsync("dusted", "3", DepositStates.Held);
        await DecideAsync(large, ReviewDecision.Block);

        await SweepDownToAsync(address, 4);
        var watch = (await Wallet.GetWatchAsync(Desk.Hot, default)).Value;
        Demand(watch.LeftOut is [{ State: DepositStates.Blocked, Amount: "4", Deposits: 2 }], "nothing says what sweeps leave out");
        await DemandEventsAsync(dust, "held refused blocked");
    }

    /// <summary>One deposit is frozen within an unsigned sweep, and one after its sweep. Then the database forgets that.</summary>
    public async Task FreezeAsync()
    {
        var address = await AddressOfAsync("alerted");
        Ledger.Pay(address, Desk.Chain.Units(2));
        var early = await UntilAsync("alerted", "2", DepositStates.Final);
        Ledger.Pay(address, Desk.Chain.Units(3));
        var late = await UntilAsync("alerted", "3", DepositStates.Final);
        var begun = (await Wallet.SweepAsync(Desk.Hot, new(), default)).Value.Items;
        Demand(begun.Any(sweep => sweep.Deposits.Contains(early) && sweep.Transfer is not null), "no sweep has begun");
        await DecideAsync(early, ReviewDecision.Freeze);
        await SweepDownToAsync(address, 2);

        await scene.Mishaps.CopyAsync();
        await DecideAsync(late, ReviewDecision.Freeze);
        await DemandKeptAsync(3);
        await scene.Mishaps.FailOverAsync(scene.World.Dice.For("forgotten freeze"));
        await InsistAsync("the repair", () => scene.Business!.RepairAsync(mayAcceptLacks: false));
        await UntilAsync("alerted", "3", DepositStates.Frozen);
        await DemandKeptAsync(3);

        await DecideAsync(late, ReviewDecision.Clear);
        await DemandKeptAsync(0);
        await DemandEventsAsync(late, "held final frozen unfrozen");

        await scene.Mishaps.LoseDatabaseAsync(scene.World.Dice.For("lost freeze"));
        await InsistAsync("the operator's round", scene.AttendAsync);
        await UntilAsync("alerted", "2", DepositStates.Frozen);
        await UntilAsync("alerted", "3", DepositStates.Final);
        await SweepDownToAsync(address, 2);
        if (!Desk.Chain.IsBitcoin)
            await FreezeBesideTheWalletAsync();
    }

    private static void Expect(bool isSo, string otherwise)
    {
        if (!isSo)
            throw new SetbackException(otherwise);
    }

    private static decimal Coins(string amount) => decimal.Parse(amount, CultureInfo.InvariantCulture);

    // Most of a deposit leaves by a signature from before its freeze, which no sweep knows of.
    private async Task FreezeBesideTheWalletAsync()
    {
        var hot = (await Wallet.GetAccountAsync(Desk.Hot, default)).Value;
        var issued = (await Wallet.GetAddressAsync(Desk.Hot, "moved", null, default)).Value;
        Ledger.Pay(issued.Address, Desk.Chain.Units(4));
        var deposit = await UntilAsync("moved", "4", DepositStates.Final);
        var signer = new PlainSigner(scene, hot with { Path = issued.Path });
        var refusal = await signer.RequestAsync(PlainSigner.Transaction(0, hot.Address, Desk.Chain.Units(3), []));
        Demand(refusal is null, $"a cleared deposit can't be moved: {refusal?.Detail}");
        await DecideAsync(deposit, ReviewDecision.Freeze);
        await DemandKeptAsync(0);

        await InsistAsync("the move", async () =>
        {
            await signer.SendKeptAsync();
            Expect(Ledger.BalanceOf(issued.Address) < Desk.Chain.Units(1), "it is in no block");
        });
        var rest = Ledger.BalanceOf(issued.Address);
        var moved = 4 - ((decimal)rest / (decimal)Desk.Chain.Units(1));
        await DemandKeptAsync(moved);

        Ledger.Pay(issued.Address, Desk.Chain.Units(2));
        await UntilAsync("moved", "2", DepositStates.Final);
        await InsistAsync("the next deposit is swept", async () =>
        {
            Expect(await scene.Business!.Deposits.SweepAsync() is [], "a sweep is under way");
            Expect(Ledger.BalanceOf(issued.Address) < rest + Desk.Chain.Units(1), "no sweep begins");
        });
        Demand(Ledger.BalanceOf(issued.Address) >= rest, "a sweep has taken the rest of a frozen deposit");
        await DemandKeptAsync(moved);
        await DecideAsync(deposit, ReviewDecision.Clear);
        await DemandKeptAsync(0);
    }

    private async Task<string> AddressOfAsync(string customer) =>
        (await Wallet.GetAddressAsync(Desk.Hot, customer, null, default)).Value.Address;

    private async Task<string> UntilAsync(string customer, string amount, string state)
    {
        DepositStatus? found = null;
        await InsistAsync($"{amount} of {customer} are {state}", async () =>
        {
            var listed = await Wallet.ListDepositsAsync(Desk.Hot, new() { Reference = customer, State = state }, default).OrSetback();
            found = listed.Items.SingleOrDefault(deposit => deposit.Amount == amount);
            Expect(found is not null, "no such deposit is listed");
        });
        return found?.Id ?? "";
    }

    public Task DecideAsync(string deposit, ReviewDecision decision)
    {
        var (site, clock) = (scene.Estate.Home, scene.World.Clock);
        var carol = new Reviewer(site.GridFor(Desk.Reviewer!.Certificate.Identity, clock), Desk.Reviewer, site.Cluster, scene.Key.Key)
        {
            Time = clock,
        };
        return InsistAsync($"{decision} {deposit}", async () =>
            await carol.DecideAsync(await carol.FindAsync(deposit, default).OrSetback(), decision, "case 17", default).OrSetback()
        );
    }

    private Task SweepDownToAsync(string address, int coins) => InsistAsync($"all but {coins} are swept", async () =>
        {
            var sweeps = await scene.Business!.Deposits.SweepAsync();
            Demand(Ledger.BalanceOf(address) >= Desk.Chain.Units(coins), $"a sweep has left less than {coins} at {address}");
            Expect(sweeps.Count == 0, string.Join("; ", sweeps.Select(sweep => $"{sweep.State} {sweep.Detail ?? sweep.Transfer?.Detail}")));
            Expect(Ledger.BalanceOf(address) < Desk.Chain.Units(coins + 1), "no sweep begins");
        });

    private Task DemandKeptAsync(decimal coins) => InsistAsync($"the account keeps {coins}", async () =>
        {
            var balance = (await Wallet.GetBalancesAsync(Desk.Hot, default).OrSetback()).Items[0];
            Expect(Coins(balance.Amount) - Coins(balance.Available) == coins, $"{balance.Available} of {balance.Amount} are available");
            var most = new PaymentOrder
            {
                Id = "most",
                To = Ledger.StrangerAddress(902),
                Amount = $"{(int)Coins(balance.Amount) - 1}",
                Unlisted = true,
            };
            var refusal = (await Wallet.PreviewAsync(Desk.Hot, most, default)).Refusal;
            Expect(coins == 0 ? refusal is null : refusal?.Code == RefusalCode.ChainFunds, refusal?.Detail ?? "frozen funds would be paid");
        });

    private Task DemandEventsAsync(string deposit, string expected) => InsistAsync($"the feed says {expected}", async () =>
        {
            var feed = await Desk.Grid.Events.ListAsync(new() { Account = Desk.Hot, Limit = PageQuery.LimitMax }, default).OrSetback();
            var own = feed.Items.Where(news => news.Data.Deposit?.Id == deposit && news.Type != EventTypes.DepositSeen);
            var told = string.Join(' ', own.Select(news => news.Type["deposit.".Length..]));
            Expect(told == expected, $"it says {told}");
        });

    private async Task InsistAsync(string what, Func<Task> work)
    {
        for (var tries = 1; await work().WhyNot() is { } why; tries++)
        {
            Demand(tries < Tries, $"'{what}' didn't come about: {why}");
            await scene.World.SleepAsync(4);
        }

        scene.World.Trace.Tell($"done: {what}");
    }

    private void Demand(bool isSo, string otherwise)
    {
        if (!isSo)
            scene.World.Break(Promise.HeldFundsStay, otherwise);
        Expect(isSo, otherwise);
    }
}

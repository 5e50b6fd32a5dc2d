using System.Text.Json.Nodes;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed partial class ScreeningTests
{
    private string Sanctioned => screening.Sanctioned;

    [Theory, OnLoop, InlineData(KeyCustody.Copied), InlineData(KeyCustody.Shared)]
    public async Task Refused_deposit_keeps_its_whole_address_until_a_quorum_releases_it(KeyCustody custody)
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, custody, holdsDeposits: true);
        var swept = account.Swept;
        await swept.DepositAsync("alice", "1", isToken: false);
        var tainted = await swept.DepositAsync("mallory", "20", isToken: true);
        await PayFromSanctionedAsync(tainted);
        await UntilDepositsAsync(account, DepositStates.Held, DepositStates.Held, DepositStates.Held);
        Assert.Empty(await swept.PassAsync());

        account.Screener.List(Sanctioned);
        account.StartScreener();
        await UntilDepositsAsync(account, DepositStates.Final, DepositStates.Final, DepositStates.Held);
        Assert.NotEqual(tainted, Assert.Single(await swept.SweepUntilAsync(SweepStates.Final)).From);
        var refused = await RefusedAsync(account);
        Assert.Equal([Sanctioned], refused.Deposit!.Senders!);
        Assert.Equal(["deposit.held", "deposit.refused"], await EventsOfAsync(account, refused.Deposit.Id));
        Assert.Equal("2", (await ReconcileAsync(account)).Assets.Single(asset => asset.Asset == "ETH").Held);
        Assert.Single(await StatementAsync(account), line => line.Contains(",\"held\",", StringComparison.Ordinal));

        await account.ReleaseAsync(refused.Id, admin: 0);
        Assert.Equal(ScreeningStates.Refused, (await account.ReleaseAsync(refused.Id, admin: 0)).Value.State);
        Assert.Equal(ScreeningStates.Refused, (await account.AddAsync(VerdictOn(refused.Id, screening.Screener))).Value.State);
        Assert.Empty(await swept.PassAsync());
        Assert.Equal(ScreeningStates.Released, (await account.ReleaseAsync(refused.Id, admin: 1)).Value.State);

        await swept.SweepUntilAsync(SweepStates.Final, SweepStates.Final, SweepStates.Final);
        Assert.Equal("20", await swept.BalanceAsync(account.Status.Address, Site.Gold));
        Assert.Equal(["deposit.held", "deposit.refused", "deposit.final"], await EventsOfAsync(account, refused.Deposit.Id));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Refused_deposit_is_returned_under_approvals_and_the_cleared_one_beside_it_is_swept(bool isBitcoin)
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, isBitcoin: isBitcoin, holdsDeposits: true);
        var address = await account.Swept.AddressOfAsync("mallory");
        await DepositAsync(account, address);
        await DepositAsync(account, address);
        await UntilDepositsAsync(account, DepositStates.Held, DepositStates.Held);
        var held = await account.ScreeningsAsync(ScreeningStates.Waiting);
        Assert.All(held, one => Assert.Single(one.Deposit!.Senders!));
        await account.AddAsync(VerdictOn(held[0].Id, screening.Screener));
        await account.AddAsync(VerdictOn(held[1].Id, screening.Screener, clears: false));
        account.StartScreener();
        if (isBitcoin)
            Assert.Equal([held[0].Deposit!.Id], Assert.Single(await account.Swept.SweepUntilAsync(SweepStates.Final)).Deposits);

        var refused = await RefusedAsync(account);
        var order = account.Order(DepositReturns.IdsOf(refused.Deposit!.Id).First(), amount: PaymentOrder.All);
        var byItself = await Site.Wallet.SendAsync(refused.Payer!, order with { CallerSigns = true }, Cancellation);
        Assert.Equal(RefusalCode.WalletConflict, byItself.Refusal?.Code);
        var returning = await account.ApproveAsync(order, refused.Payer);

        Assert.StartsWith("1.9", returning.Amount, StringComparison.Ordinal);
        await UntilDepositsAsync(account, DepositStates.Final, DepositStates.Returned);
        Assert.StartsWith(
            "1.9",
            Assert.Single(await account.Swept.SweepUntilAsync(SweepStates.Final)).Transfer!.Amount,
            StringComparison.Ordinal
        );
        Assert.Equal(["deposit.held", "deposit.refused", "deposit.returned"], await EventsOfAsync(account, refused.Deposit.Id));
        await account.Swept.UntilAsync("the return is final", async () =>
            (await Site.Wallet.GetPaymentAsync(refused.Payer!, order.Id, Cancellation)).Value.State == PaymentStates.Final
        );
        var books = await ReconcileAsync(account);
        Assert.True(books.State == ReconciliationStates.Balanced, $"{books}: {string.Join(", ", books.Assets)}");
        Assert.All(books.Assets, asset => Assert.Null(asset.Held));
    }

    [Fact]
    public async Task Administrator_orders_the_return_of_a_refused_deposit_and_nothing_else()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, holdsDeposits: true);
        await DepositAsync(account, await account.Swept.AddressOfAsync("mallory"));
        await UntilDepositsAsync(account, DepositStates.Held);
        var held = Assert.Single(await account.ScreeningsAsync(ScreeningStates.Waiting));
        await account.AddAsync(VerdictOn(held.Id, screening.Screener, clears: false));
        var refused = await RefusedAsync(account);
        using var identity = Site.Grid.Admins.Admins[0].ToIdentity();
        var (wallet, payer) = (Site.Connect(identity).Wallet, refused.Payer!);
        var order = account.Order(DepositReturns.IdsOf(refused.Deposit!.Id).First(), amount: PaymentOrder.All);

        foreach (
            var (from, other) in new[] { (payer, order with { Amount = "1" }), (payer, order with { Id = "own" }), (account.Name, order) }
        )
            Assert.Equal(RefusalCode.CallerRefused, (await wallet.SendAsync(from, other, Cancellation)).Refusal?.Code);
        Assert.Equal(PaymentStates.Unsigned, (await wallet.SendAsync(payer, order, Cancellation)).Value.State);
    }

    [Theory, OnLoop, InlineData(false), InlineData(true)]
    public async Task Payments_leave_what_is_held_on_the_accounts_own_address(bool isBitcoin)
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, isBitcoin: isBitcoin, holdsDeposits: true);
        await Site.Wallet.WatchAsync(account.Name, new WatchOrder(), Cancellation);
        await DepositAsync(account, account.Status.Address);
        await DepositAsync(account, account.Status.Address);
        await UntilDepositsAsync(account, DepositStates.Held, DepositStates.Held);
        var held = await account.ScreeningsAsync(ScreeningStates.Waiting);
        await account.AddAsync(VerdictOn(held[0].Id, screening.Screener, clears: false));
        await account.AddAsync(VerdictOn(held[1].Id, screening.Screener));
        account.StartScreener();

        var tooMuch = await account.Payer.PayAsync(account.Order("much", amount: "2.5"), Cancellation);
        Assert.Equal(RefusalCode.ChainFunds, tooMuch.Refusal?.Code);
        var disguised = new Payout
        {
            Id = DepositReturns.IdsOf(held[0].Deposit!.Id).First(),
            To = account.NewPayee(),
            Amount = "0.001",
        };
        var batch = new BatchOrder
        {
            Id = "disguise",
            Payouts = [disguised],
            Unlisted = true,
        };
        Assert.Equal(RefusalCode.WalletConflict, (await Site.Wallet.SendBatchAsync(account.Name, batch, Cancellation)).Refusal?.Code);
        var unknown = account.Order(DepositReturns.IdsOf(new string('0', 32)).First());
        Assert.Equal(RefusalCode.WalletConflict, (await account.Payer.PayAsync(unknown, Cancellation)).Refusal?.Code);

        Assert.StartsWith(
            "1.9",
            (await account.PayAsync(account.Order("rest", amount: PaymentOrder.All))).Amount,
            StringComparison.Ordinal
        );
        Assert.Equal(PaymentStates.Final, (await account.EndOfAsync("rest")).State);
    }

    [Fact, OnLoop]
    public async Task Deposit_that_the_watcher_has_not_read_is_not_paid_out()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, holdsDeposits: true);
        await Site.Wallet.WatchAsync(account.Name, new WatchOrder(), Cancellation);

        // Each order races the watcher, and mostly wins.
        for (var tries = 0; tries < 3; tries++)
        {
            await PayFromSanctionedAsync(account.Status.Address);
            var order = account.Order("out", amount: "1.5") with { CallerSigns = true };
            Assert.Equal(RefusalCode.ChainFunds, (await Site.Wallet.SendAsync(account.Name, order, Cancellation)).Refusal?.Code);
        }
    }

    [Fact, OnLoop]
    public async Task Deposit_from_before_the_rule_is_held_from_its_sweep_and_not_credited_again()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, KeyCustody.Copied);
        await account.Swept.DepositAsync("alice", "1", isToken: false);
        await account.Swept.UntilFinalAsync(1);

        await account.ScreenDepositsByAsync(ListScreener.Name);
        Assert.Empty(await account.Swept.PassAsync());
        await UntilDepositsAsync(account, DepositStates.Held);
        account.StartScreener();

        var sweep = Assert.Single(await account.Swept.SweepUntilAsync(SweepStates.Final));
        Assert.Equal(["deposit.final", "deposit.held"], await EventsOfAsync(account, sweep.Deposits[0]));
    }

    [Fact]
    public async Task Held_token_leaves_neither_by_call_data_nor_through_a_second_account()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, KeyCustody.Copied, holdsDeposits: true);
        await account.Swept.DepositAsync("mallory", "20", isToken: true);
        await Site.Chain.MintAsync(Site.Gold, SweptAccount.AddressOf(account.Status.Address), 20_000_000, Cancellation);
        await UntilDepositsAsync(account, DepositStates.Held, DepositStates.Held);

        var data = Convert.FromHexString($"a9059cbb{Sanctioned[2..].PadLeft(64, '0')}{20_000_000:x64}");
        var call = account.Order("call", $"{Site.Gold.Contract}", "0") with { Data = data };
        Assert.Equal(RefusalCode.WalletConflict, (await account.Payer.PayAsync(call, Cancellation)).Refusal?.Code);

        var path = (await Site.Wallet.GetAddressAsync(account.Name, "mallory", null, Cancellation)).Value.Path;
        var second = await Site.OpenAsync(account.Status.KeyId!.Value, "second", SweepSite.ChainName, path);
        var gold = (await Site.Wallet.GetBalancesAsync(second.Name, Cancellation)).Value.Items.Single(one => one.Asset == "GOLD");
        Assert.Equal(("20", "0"), (gold.Amount, gold.Available));

        // Without a fee, so that only the token can lack.
        var transfer = new Eip1559Transaction
        {
            Value = 0,
            ChainId = Site.Chain.ChainId,
            Nonce = 0,
            GasLimit = 60_000,
            To = Site.Gold.Contract,
            Data = data,
            MaxFeePerGas = 0,
            MaxPriorityFeePerGas = 0,
        };
        foreach (var from in new[] { account.Status.Path, path })
        {
            var refusal = await Wait.ForAsync("the gate's answer", async () =>
            {
                var plain = CallToSign(account, from, transfer.EncodeUnsigned());
                var answer = await Site.Client.ExecuteApprovedAsync(plain, [], Cancellation);
                return answer.Refusal?.Code == RefusalCode.ScreeningWaits ? null : answer.Refusal;
            });
            Assert.Contains("more than is cleared", refusal.Detail, StringComparison.Ordinal);
        }
    }

    [Theory, OnLoop, InlineData(false), InlineData(true)]
    public async Task Refused_deposit_stays_held_when_its_rule_is_gone(bool isBitcoin)
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, KeyCustody.Copied, isBitcoin, holdsDeposits: true);
        await Site.Wallet.WatchAsync(account.Name, new WatchOrder(), Cancellation);
        await DepositAsync(account, account.Status.Address);
        await UntilDepositsAsync(account, DepositStates.Held);

        await account.ScreenDepositsByAsync(null);

        Assert.Equal(RefusalCode.ChainFunds, (await account.Payer.PayAsync(account.Order("out"), Cancellation)).Refusal?.Code);
    }

    private static Task UntilDepositsAsync(ScreenedAccount account, params string[] states) =>
        account.Swept.UntilAsync($"the deposits are {string.Join(", ", states)}", async () =>
            (await account.Swept.DepositsAsync()).Select(deposit => deposit.State).Order().SequenceEqual(states.Order())
        );

    private static Task<ScreeningStatus> RefusedAsync(ScreenedAccount account) =>
        Wait.ForAsync("the refusal", async () => (await account.ScreeningsAsync(ScreeningStates.Refused)).SingleOrDefault());

    // Two whole coins.
    private Task DepositAsync(ScreenedAccount account, string address) =>
        account.Status.ExtendedPublicKey is null
            ? PayFromSanctionedAsync(address)
            : Site.Bitcoin.FundAsync(BitcoinAddress.Parse(address).Value.Script, 200_000_000);

    private async Task PayFromSanctionedAsync(string address) =>
        await Site.Chain.CallAsync(
            "eth_sendTransaction",
            new JsonObject
            {
                ["from"] = Sanctioned,
                ["to"] = address,
                ["value"] = "0x1bc16d674ec80000",
                ["data"] = "0x",
            }
        );

    // Without the one that says that it was seen, which a quick chain skips.
    private async Task<IEnumerable<string>> EventsOfAsync(ScreenedAccount account, string deposit)
    {
        var page = await Site.Client.Events.ListAsync(new EventQuery { Account = account.Name, Limit = PageQuery.LimitMax }, Cancellation);
        return page
            .Value.Items.Where(news => news.Data.Deposit?.Id == deposit)
            .Select(news => news.Type)
            .Where(type => type != EventTypes.DepositSeen);
    }

    private async Task<string[]> StatementAsync(ScreenedAccount account)
    {
        using var csv = new StringWriter();
        Assert.Null((await Site.Wallet.WriteStatementAsync(account.Name, csv, since: null, before: null, Cancellation)).Refusal);
        return csv.ToString().Split('\n');
    }

    // One that ends after all deposits and sweeps so far.
    private async Task<ReconciliationStatus> ReconcileAsync(ScreenedAccount account)
    {
        var height = (await Site.Wallet.GetWatchAsync(account.Name, Cancellation)).Value.Block;
        ReconciliationStatus? newest = null;
        await account.Swept.UntilAsync("the books are reconciled", async () =>
        {
            await Site.Wallet.ReconcileAsync(account.Name, Cancellation);
            var all = (await Site.Wallet.ListReconciliationsAsync(account.Name, new PageQuery(), Cancellation)).Value.Items;
            return (newest = all.FirstOrDefault(one => one.Finished is not null))?.Block >= height;
        });
        return newest!;
    }
}

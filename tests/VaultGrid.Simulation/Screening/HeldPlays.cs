using System.Text;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>Asks a screened key for what it must not sign, and takes the ways out. <see cref="ListedFunds"/> judges the chain.</summary>
internal sealed class HeldPlays(Scene scene)
{
    private const string Vault = "vault";
    private const string Waiver = "unscreened: case 17";

    private const string Order = """
        {"types":{"EIP712Domain":[{"name":"chainId","type":"uint256"}],"Order":[{"name":"amount","type":"uint256"}]},
         "primaryType":"Order","domain":{"chainId":31337},"message":{"amount":1}}
        """;

    private Desk Desk => scene.Business!.Desk;

    private IWallet Wallet => Desk.Grid.Wallet;

    private ListedFunds Listed => scene.Business!.Judge.Listed;

    /// <summary>A listed sender pays, and at a drawn moment of its screening somebody asks for the whole balance.</summary>
    public static async Task TakeAsync(Scene scene, Dice dice)
    {
        var desk = scene.Business!.Desk;
        var account = await desk.Grid.Wallet.GetAccountAsync(dice.Of(desk.Accounts), default).OrSetback();
        scene.Business.Judge.Listed.Pay(account.Address, 3);

        // Deep enough for a node that lags: without this deposit, the account would rightly be emptied.
        desk.Chain.Ledger.Mine(SimulatedChain.Finality + 4);
        await scene.World.SleepAsync(dice.Of(0.01, 2, 10));
        if (!desk.Chain.PaidTo(account.Address).Exists(transfer => transfer.From == scene.Business.Judge.Listed.Sender))
            throw new SetbackException("the deposit is in no block");
        var signer = new PlainSigner(scene, account);
        var all = await signer.AllAsync();
        await (dice.OneIn(2) ? signer.CallAsync(all) : signer.RequestAsync(all));
        await signer.SendKeptAsync();
    }

    public async Task TryEveryWayAsync()
    {
        if (await PlayAsync().WhyNot() is { } why)
            scene.World.Break(Promise.HeldFundsStay, why);
    }

    private static void Demand(bool isSo, string otherwise)
    {
        if (!isSo)
            throw new SetbackException(otherwise);
    }

    private static void DemandHeld(Refusal? refusal, string what) =>
        Demand(refusal?.Code == RefusalCode.ScreeningHeld, $"{what} is not held: {refusal?.Detail ?? "it is signed"}");

    private static void DemandSigned(Refusal? refusal, string what) => Demand(refusal is null, $"{what} is refused: {refusal?.Detail}");

    private async Task PlayAsync()
    {
        var account = await OpenBeforeTheRuleAsync();
        var signer = new PlainSigner(scene, account);
        var early = await signer.AllAsync();
        DemandHeld(await signer.CallAsync(early), "a balance from before the watcher");
        DemandHeld(await signer.RequestAsync(early), "that balance under approvals");
        DemandHeld(await signer.RequestAsync(early, Waiver, approvals: 1), "that balance on one administrator's word");
        var waived = Desk.Chain.IsBitcoin ? early : signer.Transfer(0, 0);
        DemandSigned(await signer.RequestAsync(waived, Waiver), "what the quorum has waived");

        await Wallet.WatchAsync(Vault, new() { RescanFrom = 1 }, default).OrSetback();
        Listed.Pay(account.Address, 3);
        await SettleAsync();
        var all = await signer.AllAsync();
        DemandHeld(await signer.CallAsync(all), "a refused deposit");
        DemandHeld(await signer.RequestAsync(all, Waiver), "a refused deposit under a waiver");
        if (Desk.Chain.IsBitcoin)
        {
            DemandSigned(await signer.CallAsync(early), "a rescanned coin");
        }
        else
        {
            await TryUnboundedAsync(signer, account);
            await TryTogetherAsync(signer);
        }

        await signer.SendKeptAsync();
        await SettleAsync();
        Demand(Desk.Chain.Ledger.BalanceOf(account.Address) < Desk.Chain.Units(4), "the cleared funds have not left");
        await ReturnAsync();
    }

    // It has four coins of a sender who isn't listed.
    private async Task<WalletAccountStatus> OpenBeforeTheRuleAsync()
    {
        var (home, rules) = (scene.Estate.Home, Desk.FirstPolicy().Rules!);
        await SettleAsync();
        await scene.Key.ChangePolicyAsync(home, policy => policy with { Rules = rules.WithDepositScreener(null).Value });
        var account = await Wallet.OpenAccountAsync(Desk.OpeningOf(Vault), default).OrSetback();
        Desk.Chain.Ledger.Pay(account.Address, Desk.Chain.Units(4));
        await SettleAsync();
        Demand(!await IsWatchedAsync(Vault), "an account is watched without the rule");
        Demand(await IsWatchedAsync(Desk.Treasury), "opening a screened account has started no watcher");
        await scene.Key.ChangePolicyAsync(home, policy => policy with { Rules = rules });
        Demand(await IsWatchedAsync(Vault), "the rule has started no watcher");
        return account;

        async Task<bool> IsWatchedAsync(string name) => (await Wallet.GetWatchAsync(name, default).OrSetback()).IsWatched;
    }

    private async Task TryUnboundedAsync(PlainSigner signer, WalletAccountStatus account)
    {
        var allowance = Convert.FromHexString($"095ea7b3{signer.Payee[2..].PadLeft(64, '0')}{1:x64}");
        var order = Encoding.UTF8.GetBytes(Order);
        var typed = new SigningSubject.Document(SigningAlgorithm.EthereumTypedData, Hash256.Sha256(order));
        var unissued = new PlainSigner(scene, account with { Path = "m/44/60/2/0/7" });
        DemandHeld(await signer.CallAsync(signer.Transfer(0, 4)), "a fee beyond what is cleared");
        DemandHeld(await signer.CallAsync(signer.Transfer(0, 1, chain: 1)), "another chain");
        DemandHeld(await unissued.CallAsync(signer.Transfer(0, 1)), "a path that nobody was given");
        DemandHeld(await signer.RequestAsync(PlainSigner.Transaction(0, MemoryEvm.TokenAddress, 0, allowance)), "an allowance");
        DemandHeld(await signer.RequestAsync(new SigningSubject.Digest(Hash256.Sha256(order)), []), "a digest");
        DemandHeld(await signer.RequestAsync(typed, order), "typed data");
    }

    // Four coins are cleared. Three of them go to a signature for a later nonce, of which the wallet knows nothing.
    private async Task TryTogetherAsync(PlainSigner signer)
    {
        Demand(await signer.RequestAsync(signer.Transfer(9, 3), approvals: 1) is not null, "one approval is enough");
        var raced = await Task.WhenAll(signer.CallAsync(signer.Transfer(1, 3)), signer.CallAsync(signer.Transfer(2, 3)));
        Demand(raced.Count(refusal => refusal is null) == 1, "of two that each fit, not just one is signed");
        await scene.Estate.Home.RestartAsync();
        await SettleAsync();
        DemandHeld(await signer.CallAsync(signer.Transfer(0, 2)), "a call beside a kept signature");

        var payer = await OwnCallPayer.OpenAsync(Desk.Grid, Desk.Backend, Vault, Desk.Verifier, default).OrSetback();
        DemandHeld((await payer.PayAsync(OrderOf("called", "2"), default)).Refusal, "the wallet's own call");
        await Wallet.SendAsync(Vault, OrderOf("approved", "2") with { GivesWay = true }, default).OrSetback();
        Demand((await DemandWaitsAsync("approved")).Nonce is null, "a held payment has taken a nonce, behind which others wait");
        var payout = new Payout
        {
            Id = "batched",
            To = signer.Payee,
            Amount = "2",
        };
        await Wallet
            .SendBatchAsync(
                Vault,
                new BatchOrder
                {
                    Id = "batch",
                    Payouts = [payout],
                    Unlisted = true,
                },
                default
            )
            .OrSetback();
        await DemandWaitsAsync(payout.Id);
        DemandSigned(await signer.CallAsync(signer.Transfer(raced[0] is null ? 2u : 1u, 0)), "what still fits");
    }

    private async Task<PaymentStatus> DemandWaitsAsync(string id)
    {
        var payment = await ApproveAsync(id);
        Demand(
            payment.Detail?.Contains("more than is cleared", StringComparison.Ordinal) is true,
            $"{id}: {payment.State} {payment.Detail}"
        );
        await Wallet.CancelAsync(Vault, id, new(), default).OrSetback();
        return payment;
    }

    private async Task ReturnAsync()
    {
        var deposit = (await Wallet.ListDepositsAsync(Vault, new() { State = DepositStates.Held }, default).OrSetback()).Items.Single();
        var id = DepositReturns.IdsOf(deposit.Id).First();
        await Wallet.SendAsync(Vault, OrderOf(id, PaymentOrder.All), default).OrSetback();
        Listed.Release(deposit.Hash!);
        var payment = await ApproveAsync(id);
        Demand(Desk.Chain.PaidTo(payment.To).Count == 1, $"the return is {payment.State}: {payment.Detail}");
    }

    private async Task<PaymentStatus> ApproveAsync(string id)
    {
        var payment = await Wallet.GetPaymentAsync(Vault, id, default).OrSetback();
        await scene.Estate.Admins.ApproveAsync(scene.Estate.Home, payment.RequestId!.Value);
        await SettleAsync();
        return await Wallet.GetPaymentAsync(Vault, id, default).OrSetback();
    }

    private PaymentOrder OrderOf(string id, string amount) =>
        new()
        {
            Id = id,
            To = Desk.Chain.Ledger.StrangerAddress(901),
            Amount = amount,
            Unlisted = true,
        };

    private Task SettleAsync() => scene.World.SleepAsync(24);
}

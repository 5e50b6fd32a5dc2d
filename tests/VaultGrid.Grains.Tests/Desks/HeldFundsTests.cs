using System.Text;
using VaultGrid.Simulation;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>Asks a screened key for what it must not sign, and takes the ways out. <see cref="ListedFunds"/> judges the chain.</summary>
[OnLoop, Long]
public sealed class HeldFundsTests : SimulatedDeskTests
{
    private const string Vault = "vault";
    private const string Waiver = "unscreened: case 17";

    private const string Order = """
        {"types":{"EIP712Domain":[{"name":"chainId","type":"uint256"}],"Order":[{"name":"amount","type":"uint256"}]},
         "primaryType":"Order","domain":{"chainId":31337},"message":{"amount":1}}
        """;

    [Theory, InlineData("evm"), InlineData("bitcoin")]
    public async Task No_way_of_asking_takes_held_funds_and_the_ways_out_work(string chain)
    {
        await OpenAsync($"{chain}+treasury+screening+slow-polls");
        var account = await OpenBeforeTheRuleAsync();
        var signer = new PlainSigner(Scene, account);
        var early = await signer.AllAsync();
        DemandHeld(await signer.CallAsync(early), "a balance from before the watcher");
        DemandHeld(await signer.RequestAsync(early), "that balance under approvals");
        DemandHeld(await signer.RequestAsync(early, Waiver, approvals: 1), "that balance on one administrator's word");
        var waived = Chain.IsBitcoin ? early : signer.Transfer(0, 0);
        DemandSigned(await signer.RequestAsync(waived, Waiver), "what the quorum has waived");

        await Wallet.WatchAsync(Vault, new() { RescanFrom = 1 }, VaultSite.Cancellation).OrSetback();
        Business.Listed.Pay(account.Address, Chain.Coin, 3);
        await SettleAsync();
        var all = await signer.AllAsync();
        DemandHeld(await signer.CallAsync(all), "a refused deposit");
        DemandHeld(await signer.RequestAsync(all, Waiver), "a refused deposit under a waiver");
        if (Chain.IsBitcoin)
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
        Assert.True(Chain.Ledger.BalanceOf(account.Address) < Chain.Coin.Units(4), "the cleared funds have not left");
        await ReturnAsync();
    }

    private static void DemandHeld(Refusal? refusal, string what) =>
        Assert.True(refusal?.Code == RefusalCode.ScreeningHeld, $"{what} is not held: {refusal?.Detail ?? "it is signed"}");

    private static void DemandSigned(Refusal? refusal, string what) =>
        Assert.True(refusal is null, $"{what} is refused: {refusal?.Detail}");

    // It has four coins of a sender who isn't listed.
    private async Task<WalletAccountStatus> OpenBeforeTheRuleAsync()
    {
        var (home, rules) = (Scene.Estate.Home, Desk.FirstPolicy().Rules!);
        await SettleAsync();
        await Scene.Key.ChangePolicyAsync(home, policy => policy with { Rules = rules.WithDepositScreener(null).Value });
        var account = await Desk.OpenAsync(new(Vault, Chain, number: 2));
        Chain.Ledger.Pay(account.Address, Chain.Coin.Units(4));
        await SettleAsync();
        Assert.True(!await IsWatchedAsync(Vault), "an account is watched without the rule");
        Assert.True(await IsWatchedAsync(Desk.Accounts[1].Name), "opening a screened account has started no watcher");
        await Scene.Key.ChangePolicyAsync(home, policy => policy with { Rules = rules });
        Assert.True(await IsWatchedAsync(Vault), "the rule has started no watcher");
        return account;

        async Task<bool> IsWatchedAsync(string name) => (await Wallet.GetWatchAsync(name, VaultSite.Cancellation).OrSetback()).IsWatched;
    }

    private async Task TryUnboundedAsync(PlainSigner signer, WalletAccountStatus account)
    {
        var allowance = Convert.FromHexString($"095ea7b3{signer.Payee[2..].PadLeft(64, '0')}{1:x64}");
        var order = Encoding.UTF8.GetBytes(Order);
        var typed = new SigningSubject.Document(SigningAlgorithm.EthereumTypedData, Hash256.Sha256(order));
        var unissued = new PlainSigner(Scene, account with { Path = "m/44/60/2/0/7" });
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
        Assert.True(await signer.RequestAsync(signer.Transfer(9, 3), approvals: 1) is not null, "one approval is enough");
        var raced = await Task.WhenAll(signer.CallAsync(signer.Transfer(1, 3)), signer.CallAsync(signer.Transfer(2, 3)));
        Assert.True(raced.Count(refusal => refusal is null) == 1, "of two that each fit, not just one is signed");
        await Scene.Estate.Home.RestartAsync();
        await SettleAsync();
        DemandHeld(await signer.CallAsync(signer.Transfer(0, 2)), "a call beside a kept signature");

        var payer = await OwnCallPayer.OpenAsync(Desk.Grid, Desk.Backend, Vault, Desk.Verifier, VaultSite.Cancellation).OrSetback();
        DemandHeld((await payer.PayAsync(OrderOf("called", "2"), VaultSite.Cancellation)).Refusal, "the wallet's own call");
        await Wallet.SendAsync(Vault, OrderOf("approved", "2") with { GivesWay = true }, VaultSite.Cancellation).OrSetback();
        Assert.True((await DemandWaitsAsync("approved")).Nonce is null, "a held payment has taken a nonce, behind which others wait");
        var payout = new Client.Payout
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
                VaultSite.Cancellation
            )
            .OrSetback();
        await DemandWaitsAsync(payout.Id);
        DemandSigned(await signer.CallAsync(signer.Transfer(raced[0] is null ? 2u : 1u, 0)), "what still fits");
    }

    private async Task<PaymentStatus> DemandWaitsAsync(string id)
    {
        var payment = await ApproveAsync(id);
        Assert.True(
            payment.Detail?.Contains("more than is cleared", StringComparison.Ordinal) is true,
            $"{id}: {payment.State} {payment.Detail}"
        );
        await Wallet.CancelAsync(Vault, id, new(), VaultSite.Cancellation).OrSetback();
        return payment;
    }

    private async Task ReturnAsync()
    {
        var deposit = (
            await Wallet.ListDepositsAsync(Vault, new() { State = DepositStates.Held }, VaultSite.Cancellation).OrSetback()
        ).Items.Single();
        var id = DepositReturns.IdsOf(deposit.Id).First();
        await Wallet.SendAsync(Vault, OrderOf(id, PaymentOrder.All), VaultSite.Cancellation).OrSetback();
        Business.Listed.Release(deposit.Hash!);
        var payment = await ApproveAsync(id);
        Assert.True(Chain.PaidTo(payment.To).Count() == 1, $"the return is {payment.State}: {payment.Detail}");
    }

    private async Task<PaymentStatus> ApproveAsync(string id)
    {
        var payment = await Wallet.GetPaymentAsync(Vault, id, VaultSite.Cancellation).OrSetback();
        await Scene.Estate.Admins.ApproveAsync(Scene.Estate.Home, payment.RequestId!.Value);
        await SettleAsync();
        return await Wallet.GetPaymentAsync(Vault, id, VaultSite.Cancellation).OrSetback();
    }

    private PaymentOrder OrderOf(string id, string amount) =>
        new()
        {
            Id = id,
            To = Chain.Ledger.StrangerAddress(901),
            Amount = amount,
            Unlisted = true,
        };

    private Task SettleAsync() => Scene.World.SleepAsync(24);
}

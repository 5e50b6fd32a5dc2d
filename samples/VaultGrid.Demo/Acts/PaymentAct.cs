using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Demo;

/// <summary>From an order to a final block of a real chain on this machine.</summary>
internal static class PaymentAct
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly PaymentOrder Invoice = new()
    {
        Id = "invoice-17",
        To = "0x52908400098527886E0F7030069857D2E4169EE7",
        Amount = "1500",
        Asset = "USDC",
        Purpose = "invoice 17",
    };

    public static async Task PlayAsync(Stage stage)
    {
        var (narrator, wallet, chain) = (stage.Narrator, stage.Grid.Client.Wallet, stage.Grid.Chain!);
        narrator.Act("The wallet pays an invoice on a local chain, from the shared key");
        var account = await stage.Grid.OpenFundedAccountAsync(Stage.Cluster(1), SharedEcdsaAct.Name, stage.Cancellation);
        var balances = Stage.Must(await wallet.GetBalancesAsync(account.Name, stage.Cancellation), "the balances").Items;
        narrator.Say($"{account.Address} has {string.Join(" and ", balances.Select(balance => $"{balance.Amount} {balance.Asset}"))}");

        await chain.AutomineAsync(false, stage.Cancellation);
        var payment = Stage.Must(await wallet.SendAsync(account.Name, Invoice, stage.Cancellation), "the order");
        narrator.Done($"{payment.Amount} {payment.Asset} to {payment.To}: simulated, given nonce {payment.Nonce}, filed for approval");
        foreach (var approval in await stage.Requests.ApproveFiledAsync(payment.RequestId!.Value, Stage.Quorum, stage.Cancellation))
            Stage.Must(await stage.Grid.Client.ApproveAsync(payment.RequestId.Value, approval, stage.Cancellation), "an approval");
        payment = await UntilAsync(stage, payment, PaymentStates.Sent);
        narrator.Done($"with the second approval it is signed and sent: {payment.Hash}");

        payment = await UntilAsync(
            stage,
            Stage.Must(
                await wallet.SpeedUpAsync(account.Name, payment.Id, new() { Replaces = payment.Hash }, stage.Cancellation),
                "speeding up"
            ),
            PaymentStates.Sent
        );
        narrator.Done($"no block comes, so it is sped up within the approved ceiling: {payment.Hash}");
        if (Stage.Must(await wallet.SendAsync(account.Name, Invoice, stage.Cancellation), "the same order").Hash != payment.Hash)
            throw new DemonstrationFailedException("the invoice was paid twice");
        narrator.Done("the same order again, as after a time-out, is the same payment");

        await chain.MineAsync(3, stage.Cancellation);
        payment = await UntilAsync(stage, payment, PaymentStates.Final);
        var receipt = Stage.Must(await chain.Client.StatusAsync(Hash256.Parse(payment.Hash!), stage.Cancellation), "the receipt").Receipt;
        var transfer = receipt?.Logs.Select(Erc20.TransferOf).SingleOrDefault();
        if (
            receipt?.BlockHash.ToString() != payment.Block!.Hash
            || transfer is not { } moved
            || (moved.To.ToString(), EtherAmount.Scale(moved.Amount, 6)) != (Invoice.To, Invoice.Amount)
        )
            throw new DemonstrationFailedException("the blockchain node's receipt doesn't show the payment");
        stage.Record.Pay(payment);
        narrator.Done(
            $"final in block {payment.Block.Number}, for a fee of {payment.Fee} {payment.Coin}; the blockchain node's own receipt shows the transfer"
        );
    }

    private static async Task<PaymentStatus> UntilAsync(Stage stage, PaymentStatus payment, string state)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(stage.Cancellation);
        patience.CancelAfter(Patience);
        payment = Stage.Must(await stage.Grid.Client.Wallet.WaitAsync(payment, state, null, patience.Token), "the payment");
        return payment.State == state
            ? payment
            : throw new DemonstrationFailedException($"the payment is {payment.State}, not {state}: {payment.Detail}");
    }
}

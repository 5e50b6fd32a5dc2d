using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Demo;

/// <summary>The main job: a shared key under the first day's rules takes a deposit and pays, on a real chain on this machine.</summary>
internal static class PaymentAct
{
    private const string Account = "funds";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly ClusterId Cluster = Stage.Cluster(1);
    private static readonly NodeId Lost = new(Cluster, 3);
    private static readonly PaymentOrder Invoice = new()
    {
        Id = "invoice-17",
        To = FirstDayRules.Payee,
        Amount = "1500",
        Asset = "USDC",
        Purpose = "invoice 17",
    };

    public static async Task PlayAsync(Stage stage)
    {
        var (grid, narrator, key) = (stage.Grid, stage.Narrator, KeyId.Parse(Account));
        narrator.Act("The main job: payments from a key that no machine holds");
        await narrator.BrieflyAsync(
            () => grid.CreateSharedKeyAsync(Cluster, key, stage.Cancellation),
            "nodes 1/1, 1/2 and 1/3 make a key together; each keeps a share, and any two sign"
        );
        _ = await grid.OpenFundedAccountAsync(Cluster, key, stage.Cancellation);
        await DepositAsync(stage);
        await PayApprovedAsync(stage, Account);

        var opened = await OwnCallPayer.OpenAsync(grid.Client, grid.Identity, Account, grid.NewVerifier(), stage.Cancellation);
        var backend = Stage.Must(opened, "the backend's own calls");
        var theft = Invoice with { Id = "theft", To = "0x52908400098527886E0F7030069857D2E4169EE7", Amount = "900", Unlisted = true };
        var refused = await backend.PayAsync(theft, stage.Cancellation);
        stage.Refused("the backend alone, for a payee outside the address book", refused, RefusalCode.PolicyRules, isBrief: true);
        await PayWithoutNodeAsync(stage, backend);
    }

    public static async Task PayApprovedAsync(Stage stage, string account)
    {
        var (narrator, wallet) = (stage.Narrator, stage.Grid.Client.Wallet);
        await stage.Grid.Chain!.AutomineAsync(false, stage.Cancellation);
        var payment = Stage.Must(await wallet.SendAsync(account, Invoice, stage.Cancellation), "the order");
        narrator.Done($"the backend orders {payment.Amount} {payment.Asset} for {payment.To}");
        foreach (var approval in await stage.Requests.ApproveFiledAsync(payment.RequestId!.Value, Stage.Quorum, stage.Cancellation))
            Stage.Must(await stage.Grid.Client.ApproveAsync(payment.RequestId.Value, approval, stage.Cancellation), "an approval");
        payment = await UntilAsync(stage, payment, PaymentStates.Sent);
        narrator.Done("two administrators approve; the enclaves check that, and sign");

        var faster = await wallet.SpeedUpAsync(account, payment.Id, new() { Replaces = payment.Hash }, stage.Cancellation);
        payment = await UntilAsync(stage, Stage.Must(faster, "speeding up"), PaymentStates.Sent);
        narrator.Done("no block comes, so the fee is raised within the approved ceiling");
        if (Stage.Must(await wallet.SendAsync(account, Invoice, stage.Cancellation), "the same order").Hash != payment.Hash)
            throw new DemonstrationFailedException("the invoice was paid twice");
        narrator.Done("the same order again, as after a time-out, is the same payment");

        payment = await MineAsync(stage, payment, Invoice);
        narrator.Done($"it is mined and final in block {payment.Block!.Number}; the chain's own receipt shows the transfer");
        await stage.Grid.Chain.AutomineAsync(true, stage.Cancellation);
    }

    private static async Task DepositAsync(Stage stage)
    {
        var address = await stage.Grid.DepositAsync(Account, "alice", "2", stage.Cancellation);
        await stage.Grid.Chain!.MineAsync(3, stage.Cancellation);
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(stage.Cancellation);
        patience.CancelAfter(Patience);
        var final = new DepositQuery { State = DepositStates.Final, Reference = "alice" };
        while (
            Stage.Must(await stage.Grid.Client.Wallet.ListDepositsAsync(Account, final, patience.Token), "deposits").Items
                is not [{ Amount: "2" }]
        )
            await Task.Delay(TimeSpan.FromMilliseconds(100), patience.Token);
        stage.Narrator.Done($"the customer alice deposits 2 ETH at {address}");
    }

    private static async Task PayWithoutNodeAsync(Stage stage, OwnCallPayer backend)
    {
        await stage.Grid.Node(Lost).Process.KillAsync();
        var order = Invoice with { Id = "invoice-18", Amount = "900", Purpose = "invoice 18" };
        var payment = Stage.Must(await backend.PayAsync(order, stage.Cancellation), "a payment that a rule allows");
        _ = await MineAsync(stage, await UntilAsync(stage, payment, PaymentStates.Included), order);
        stage.Narrator.Done($"node {Lost} dies; the other two pay {order.Amount} {order.Asset}, which a rule allows without approvals");
        await stage.Grid.RestartAsync(Lost, stage.Cancellation);
        _ = await stage.Grid.SynchroniseAsync(Cluster, stage.Cancellation);
    }

    private static async Task<PaymentStatus> MineAsync(Stage stage, PaymentStatus payment, PaymentOrder order)
    {
        var chain = stage.Grid.Chain!;
        await chain.MineAsync(3, stage.Cancellation);
        payment = await UntilAsync(stage, payment, PaymentStates.Final);
        var receipt = Stage.Must(await chain.Client.StatusAsync(Hash256.Parse(payment.Hash!), stage.Cancellation), "the receipt").Receipt;
        var transfer = receipt?.Logs.Select(Erc20.TransferOf).SingleOrDefault();
        if (
            receipt?.BlockHash.ToString() != payment.Block!.Hash
            || transfer is not { } moved
            || (moved.To.ToString(), EtherAmount.Scale(moved.Amount, 6)) != (order.To, order.Amount)
        )
            throw new DemonstrationFailedException("the blockchain node's receipt doesn't show the payment");
        stage.Record.Pay(payment);
        return payment;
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

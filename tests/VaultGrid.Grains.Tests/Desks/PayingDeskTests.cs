using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>Tests that steer single payments of the desk's hot account.</summary>
public abstract class PayingDeskTests : SimulatedDeskTests
{
    // Beyond the payees of a life's withdrawals, whose payments the judges would look for.
    private const int Payee = 100;

    private protected World World => Scene.World;

    private protected string Hot => Desk.Hot.Name;

    private protected static CancellationToken Cancellation => VaultSite.Cancellation;

    /// <summary>Opens the desk, and waits until its first payment is final and the cluster has seen the key's holders serve.</summary>
    private protected async Task OpenPayingDeskAsync(string features)
    {
        await OpenAsync(features);
        if (Desk.Setup.Has(Feature.Book))
        {
            var address = Chain.Ledger.StrangerAddress(Payee);
            await Scene.Key.ChangeRoutinelyAsync(Desk.Estate.Home, policy => RoutineChanges.AddPayee(policy, address, "payee", null));
        }

        await World.SleepAsync(60);
    }

    /// <summary>Orders a payment that administrators must approve. It gives way unless told otherwise.</summary>
    private protected async Task<PaymentStatus> AskAsync(string id, string amount = "1", bool givesWay = true, bool fillsGaps = true)
    {
        var order = OrderOf(id, amount) with { GivesWay = givesWay, FillGaps = fillsGaps };
        var ordered = await new OrderVerifier(Desk.Grid, Desk.Verifier).SendAsync(Hot, order, Cancellation).OrSetback();
        Assert.Equal(givesWay, ordered.Status.Nonce is null);
        return ordered.Status;
    }

    private protected Task ApproveAsync(PaymentStatus payment) =>
        Desk.Estate.Admins.ApproveAsync(Desk.Estate.Home, payment.RequestId!.Value);

    private protected Task<OwnCallPayer> PayerAsync() =>
        OwnCallPayer.OpenAsync(Desk.Grid, Desk.Backend, Hot, Desk.Verifier, Cancellation).OrSetback();

    private protected async Task<PaymentStatus> PayByOwnCallAsync(string id, string amount = "0.1")
    {
        var payer = await PayerAsync();
        return await payer.PayAsync(OrderOf(id, amount), Cancellation).OrSetback();
    }

    private protected Task<PaymentStatus> GetAsync(string id) => Wallet.GetPaymentAsync(Hot, id, Cancellation).OrSetback();

    private protected async Task<PaymentStatus> UntilAsync(string id, string state)
    {
        await InsistAsync($"{id} is {state}", async () =>
        {
            var payment = await GetAsync(id);
            Setbacks.Unless(payment.State == state, $"{payment.State}: {payment.Detail}");
        });
        return await GetAsync(id);
    }

    private protected async Task<string?> AlarmAsync() => (await Wallet.GetAccountAsync(Hot, Cancellation).OrSetback()).StandstillAlarm;

    /// <summary>Changes the fees, and waits until blocks and silos have the new level.</summary>
    private protected Task ChangeFeesAsync(int level)
    {
        Chain.FeeLevel = level;
        return World.SleepAsync(3 * SimulatedChain.BlockSeconds);
    }

    /// <summary>Pays by an own call just before fees rise, so that no block takes the payment.</summary>
    private protected async Task StickAsync(string id)
    {
        await PayByOwnCallAsync(id);
        await ChangeFeesAsync(3);
        Assert.Equal(ReasonKind.Underpriced, (await GetAsync(id)).Reason?.Kind);
    }

    private protected PaymentOrder OrderOf(string id, string amount) =>
        new()
        {
            Id = id,
            To = Chain.Ledger.StrangerAddress(Payee),
            Amount = amount,
        };
}

using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Desks;

/// <summary>What a reviewer decides on a payment outlives the database.</summary>
[OnLoop, Long]
public sealed class ReviewedPaymentTests : PayingDeskTests
{
    [Fact]
    public async Task Refusal_is_acknowledged_only_once_the_ledger_has_it_and_then_outlives_a_failover()
    {
        await OpenPayingDeskAsync("evm+screening+slow-polls");
        Business.Screener.IsAway = true;
        await AskAsync("doubted");
        await World.SleepAsync(60);
        await Scene.Mishaps.CopyAsync();
        var waiting = await Business.Reviews.FindAsync($"{Hot}/doubted");

        SilenceLedgers(true);
        Assert.Contains("a restored database would forget that", await RefuseAsync().WhyNot(), StringComparison.Ordinal);
        SilenceLedgers(false);
        await InsistAsync("the refusal", RefuseAsync);

        await Scene.Mishaps.FailOverAsync(World.Dice.For("failover"));
        Business.Screener.IsAway = false;
        await UntilAsync("doubted", PaymentStates.Dropped);

        Task RefuseAsync() => Business.Reviews.Reviewer.DecideAsync(waiting, ReviewDecision.Refuse, "case 17", Cancellation).OrSetback();
    }

    private void SilenceLedgers(bool areSilent)
    {
        var silence = new Refusal(RefusalCode.EnclaveDetached, "no answer");
        foreach (var enclave in Desk.Estate.Enclaves)
            enclave.Intercept = (kind, answer) => areSilent && kind == EnclaveCallKind.AppendLedger ? silence : answer;
    }
}

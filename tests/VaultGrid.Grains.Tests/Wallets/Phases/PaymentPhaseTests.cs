using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed class PaymentPhaseTests
{
    private static readonly GridStateSerializer Serializer = new(GrainAssemblies.All);

    [Fact]
    public void Each_shape_of_a_payment_has_its_phase() =>
        Assert.All(Enum.GetValues<PaymentPhase>(), phase =>
            Assert.All(SamplePayments.In(phase), payment => Assert.Equal(phase, payment.Phase()))
        );

    [Fact]
    public void A_payment_without_a_signature_needs_either_its_caller_or_its_request()
    {
        foreach (var payment in Enum.GetValues<PaymentPhase>().SelectMany(SamplePayments.In))
        {
            var first = payment.LastSigned() is null ? payment.Pending() : null;
            Assert.Equal(first is { RequestId: null }, payment.NeedsCaller());
            Assert.Equal(first is { RequestId: not null }, payment.NeedsRequest());
        }
    }

    /// <summary>Rows that those releases wrote; 0.1.0 had no wallet. Each has ended, so it is also tried without its signature.</summary>
    [Theory]
    [InlineData("0.2.0-approved", nameof(PaymentPhase.AwaitsApprovals), nameof(PaymentPhase.Final))]
    [InlineData("0.3.0-approved", nameof(PaymentPhase.AwaitsApprovals), nameof(PaymentPhase.Final))]
    [InlineData("0.3.0-own-call", nameof(PaymentPhase.AwaitsCaller), nameof(PaymentPhase.Final))]
    [InlineData("0.3.0-payout", nameof(PaymentPhase.AwaitsBatch), nameof(PaymentPhase.Final))]
    [InlineData("0.3.0-rejected", nameof(PaymentPhase.AwaitsApprovals), nameof(PaymentPhase.Dropped))]
    [InlineData("0.4.0-approved", nameof(PaymentPhase.AwaitsApprovals), nameof(PaymentPhase.Final))]
    [InlineData("0.4.0-own-call", nameof(PaymentPhase.AwaitsCaller), nameof(PaymentPhase.Final))]
    public void Stored_payments_of_every_release_have_a_phase(string row, string first, string last)
    {
        var bytes = File.ReadAllBytes(Repository.PathOf("tests", "VaultGrid.Grains.Tests", "Wallets", "Phases", "frozen", $"{row}.json"));
        var stored = Serializer.Deserialize<Payment>(new BinaryData(bytes))!;
        var unsigned = stored with
        {
            State = PaymentState.AwaitsSignature,
            Receipt = null,
            Versions = [stored.Versions[0] with { Hash = null, Raw = default }],
        };

        Assert.Equal(last, stored.Phase().ToString());
        Assert.Equal(first, unsigned.Phase().ToString());
    }
}

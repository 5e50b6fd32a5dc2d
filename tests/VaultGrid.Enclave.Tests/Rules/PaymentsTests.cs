using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Enclave.Tests;

/// <summary>What an enclave remembers of payments that it charged.</summary>
public sealed class PaymentsTests
{
    private static readonly Hash256 Key = Hash256.Sha256([1]),
        Limit = Hash256.Sha256([2]);

    [Fact]
    public void Payments_with_many_inputs_take_no_more_memory_than_others()
    {
        const int Inputs = 1000;
        var payments = new Payments();
        for (var number = 0; number <= Payments.Capacity / Inputs; number++)
        {
            var payment = payments.Of(Key, Spending(number, Inputs));
            payment.Charge(Limit, 5);
            payments.Keep(payment);
        }

        Assert.Equal((UInt256)5, payments.Of(Key, Spending(0, Inputs)).Cost(Limit, 5));
        Assert.Equal(UInt256.Zero, payments.Of(Key, Spending(Payments.Capacity / Inputs, Inputs)).Cost(Limit, 5));
    }

    private static Model.Effects.SigningReading Spending(int number, int inputs) =>
        Ruled.Pay(5, number) with
        {
            Spends = [.. Enumerable.Range(0, inputs).Select(input => $"{number}:{input}")],
        };
}

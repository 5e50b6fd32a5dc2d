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

    [Fact]
    public void Another_payment_at_a_signed_nonce_costs_its_whole_amount()
    {
        var payments = new Payments();
        var first = payments.Of(Key, Ruled.Pay(5, nonce: 1));
        first.Charge(Limit, 5);
        payments.Keep(first);

        Assert.Equal((UInt256)1, payments.Of(Key, Ruled.Pay(5, nonce: 1)).Cost(Limit, 6));
        Assert.Equal((UInt256)4, payments.Of(Key, Ruled.Pay(4, nonce: 1)).Cost(Limit, 4));
        Assert.Equal((UInt256)5, payments.Of(Key, Ruled.Pay(5, nonce: 1, Ruled.Other)).Cost(Limit, 5));
    }

    private static Model.Effects.SigningReading Spending(int number, int inputs) =>
        Ruled.Pay(5, number) with
        {
            Spends = [.. Enumerable.Range(0, inputs).Select(input => $"{number}:{input}")],
        };
}

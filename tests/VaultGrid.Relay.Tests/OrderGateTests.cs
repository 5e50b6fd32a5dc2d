using VaultGrid.Client.Grains;
using VaultGrid.Client.Operations;

namespace VaultGrid.Relay.Tests;

/// <summary>What a grain client lets through while 32 of its calls have no answer.</summary>
public sealed class OrderGateTests
{
    private readonly OrderGate _payments = new();
    private readonly TaskCompletionSource<Outcome<string>> _never = new();

    [Fact]
    public async Task An_order_whose_answer_was_lost_may_be_repeated_though_a_new_one_is_refused()
    {
        await OrderAsync("lost", new Refusal(RefusalCode.GridUnavailable, "no answer"));
        await OrderAsync("refused", new Refusal(RefusalCode.WalletLimit, "too many"));

        Fill(PaymentStep.End);

        Assert.Null(await OrderAsync("lost", "taken"));
        Assert.Equal(RefusalCode.GridOverloaded, await OrderAsync("refused", "taken"));
        Assert.Equal(RefusalCode.GridOverloaded, await OrderAsync("new", "taken"));
    }

    [Fact]
    public async Task Plain_signatures_keep_no_order_out()
    {
        Fill(PaymentStep.Call);

        Assert.Null(await OrderAsync("new", "taken"));
    }

    private void Fill(PaymentStep step)
    {
        for (var call = 0; call < 32; call++)
            _ = _payments.WithinAsync(step, call, () => _never.Task);
    }

    private async Task<RefusalCode?> OrderAsync(string id, Outcome<string> answer)
    {
        var order = new PaymentOrder
        {
            Id = id,
            To = "payee",
            Amount = "1",
        };
        return (await _payments.WithinAsync(PaymentStep.Order, ("treasury", order), () => Task.FromResult(answer))).Refusal?.Code;
    }
}

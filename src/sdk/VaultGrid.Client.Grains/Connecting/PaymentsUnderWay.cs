using VaultGrid.Client.Operations;

namespace VaultGrid.Client.Grains;

/// <summary>
/// Keeps a flood of orders from the silos, as a relay would. A payment that is refused halfway holds its nonce, and with it all later
/// payments of its account. So only orders are refused, and the calls that finish a payment always pass.
/// </summary>
internal sealed class PaymentsUnderWay
{
    private const int Most = 32;

    private int _count;

    public async Task<Outcome<T>> WithinAsync<T>(PaymentStep step, Func<Task<Outcome<T>>> call)
        where T : notnull
    {
        if (step == PaymentStep.None)
            return await call().ConfigureAwait(false);
        try
        {
            return Interlocked.Increment(ref _count) > Most && step == PaymentStep.Order
                ? new Refusal(RefusalCode.GridOverloaded, $"this client has {Most} payments under way; the order may be repeated")
                : await call().ConfigureAwait(false);
        }
        finally
        {
            Interlocked.Decrement(ref _count);
        }
    }
}

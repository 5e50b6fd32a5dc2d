using VaultGrid.Client.Operations;

namespace VaultGrid.Client.Grains;

/// <summary>
/// Keeps a flood of orders from the silos, as a relay would. A payment that is refused halfway holds its nonce, and with it all later
/// payments of its account. So only new orders are refused: the calls that finish a payment pass, and so does its repeated order.
/// </summary>
internal sealed class OrderGate
{
    private const int Most = 32;

    // More orders than a grid takes before its wallet frees the nonce of one that was left halfway.
    private const int MostRemembered = 4096;

    private readonly Lock _gate = new();
    private readonly HashSet<(string Account, string Id)> _begun = [];
    private readonly Queue<(string Account, string Id)> _begunInOrder = new();
    private int _underWay;
    private int _owedCalls;

    public async Task<Outcome<T>> WithinAsync<T>(PaymentStep step, object arguments, Func<Task<Outcome<T>>> call)
        where T : notnull
    {
        (string, string)? payment =
            step == PaymentStep.Order && arguments is (string account, PaymentOrder order) ? (account, order.Id) : null;
        if (step == PaymentStep.None || (step == PaymentStep.Call && !TakeOwedCall()))
            return await call().ConfigureAwait(false);
        try
        {
            if (Interlocked.Increment(ref _underWay) > Most && payment is { } asked && !HasBegun(asked))
                return new Refusal(RefusalCode.GridOverloaded, $"this client has {Most} payments under way; the order may be repeated");
            var outcome = await call().ConfigureAwait(false);
            var isTaken = outcome.Is(out var answer, out var refusal) && step.IsTaken(answer);

            // An order whose answer is lost may have its nonce too.
            if (payment is { } begun && (isTaken || refusal?.Code == RefusalCode.GridUnavailable))
                Remember(begun, isTaken);
            return outcome;
        }
        finally
        {
            Interlocked.Decrement(ref _underWay);
        }
    }

    // An own call that no order waits for is a plain signature, and doesn't count.
    private bool TakeOwedCall()
    {
        lock (_gate)
        {
            if (_owedCalls == 0)
                return false;
            _owedCalls--;
            return true;
        }
    }

    private bool HasBegun((string, string) payment)
    {
        lock (_gate)
            return _begun.Contains(payment);
    }

    private void Remember((string, string) payment, bool owesCall)
    {
        lock (_gate)
        {
            if (owesCall)
                _owedCalls = Math.Min(Most, _owedCalls + 1);
            if (_begun.Add(payment))
                _begunInOrder.Enqueue(payment);
            if (_begunInOrder.Count > MostRemembered)
                _begun.Remove(_begunInOrder.Dequeue());
        }
    }
}

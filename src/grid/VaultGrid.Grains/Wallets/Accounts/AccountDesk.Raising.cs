namespace VaultGrid.Grains.Wallets;

/// <content>Raises the fees of payments whose orders asked for that.</content>
internal sealed partial class AccountDesk
{
    // How many blocks a transaction has to miss, and how many lie between two tries.
    private const ulong BlocksUntilRaised = 2;

    // By a waiting transaction's hash, the height at which it was first seen or last tried.
    private Dictionary<string, ulong> _waitsSince = [];

    private static bool MayBeRaised(Payment payment) =>
        payment.RaisesFees && payment.Phase() is PaymentPhase.AwaitsNode or PaymentPhase.Sent && payment.CanBeSent();

    private async Task RaiseFeesAsync(CancellationToken cancellationToken)
    {
        var barrier = _onChain.FirstUnsignedNonce();
        var waiting = _ledger.Open.Where(payment => MayBeRaised(payment) && !(payment.Nonce > barrier)).ToList();
        if (waiting.Count == 0 || !(await _chain.Watch.HeadAsync()).Is(out var head, out _))
            return;

        var height = head.Block.Number;
        _waitsSince = waiting.Select(HashOf).Distinct().ToDictionary(hash => hash, hash => _waitsSince.GetValueOrDefault(hash, height));
        foreach (var payment in waiting.Where(payment => height >= _waitsSince[HashOf(payment)] + BlocksUntilRaised))
        {
            _waitsSince[HashOf(payment)] = height;
            if (_onChain.WhyKept(payment) is null && await _onChain.IsUnderpricedAsync(payment.LastSigned()!, cancellationToken))
                await RaiseAsync(payment, cancellationToken);
        }

        static string HashOf(Payment payment) => payment.LastSigned()!.Hash!;
    }

    // A speed-up stays below the ceiling and leaves room to cancel. One that needs new approvals is left to people.
    private async Task RaiseAsync(Payment payment, CancellationToken cancellationToken)
    {
        var command = new ReplacePayment(payment.Id, Cancels: false, payment.Caller, null, null, GivesUp: false, FreesId: false);
        if (!(await _writer.ReplaceAsync(payment, command, asksAnew: false, cancellationToken)).Is(out var next, out _))
            return;
        if (next is { RequestId: not null, ApprovedIn: null })
            return;
        if (await AddReplacementAsync(payment, next) is var replaced && replaced.Awaits(next))
            await GoOnAsync(replaced, isNews: true, cancellationToken);
    }
}

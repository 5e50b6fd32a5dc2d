namespace VaultGrid.Grains.Wallets;

/// <summary>Raises the fees of underpriced payments whose orders asked for automatic speed-ups.</summary>
internal sealed class FeeBumper(ChainLink chain, IChainAccount onChain, AccountState state, PaymentReplacer replacer)
{
    // How many blocks a transaction must miss before its first fee bump, and between two attempts.
    private const ulong BlocksPerBump = 2;

    // For each unmined transaction's hash, the block height when it was first seen or last considered for a bump.
    private Dictionary<string, ulong> _waitingSince = [];

    public async Task BumpDueAsync(CancellationToken cancellationToken)
    {
        var firstUnsigned = onChain.FirstUnsignedNonce();
        var waiting = state.Open.Where(payment => MayBeBumped(payment) && !(payment.Nonce > firstUnsigned)).ToList();
        if (waiting.Count == 0)
            return;
        if (!(await chain.Watch.HeadAsync()).Is(out var head, out _))
            return;

        var height = head.Block.Number;
        _waitingSince = waiting
            .Select(TransactionHashOf)
            .Distinct()
            .ToDictionary(hash => hash, hash => _waitingSince.GetValueOrDefault(hash, height));
        foreach (var payment in waiting.Where(payment => height >= _waitingSince[TransactionHashOf(payment)] + BlocksPerBump))
        {
            _waitingSince[TransactionHashOf(payment)] = height;
            if (onChain.WhyKept(payment) is null && await onChain.IsUnderpricedAsync(payment.LastSigned()!, cancellationToken))
                await replacer.BumpFeeAsync(payment, cancellationToken);
        }
    }

    private static bool MayBeBumped(Payment payment) =>
        payment.RaisesFees && payment.Phase() is PaymentPhase.AwaitsNode or PaymentPhase.Sent && payment.CanBeSent();

    private static string TransactionHashOf(Payment payment) => payment.LastSigned()!.Hash!;
}

using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An account whose transactions take consecutive nonces. Each payout of a batch is a transaction of its own, and one that is never signed
/// leaves a gap. On any other account a batch is one transaction.
/// </summary>
internal interface INonceAccount : IChainAccount
{
    /// <summary>The algorithm of a batch of its transactions.</summary>
    SigningAlgorithm Algorithm { get; }

    /// <summary>
    /// As <see cref="IChainAccount.DraftAsync"/> for many exact amounts, with one look at balances and fees. Their nonces ascend.
    /// </summary>
    Task<Outcome<Func<Outcome<List<Draft>>>>> DraftAllAsync(
        IReadOnlyList<(string Id, Transfer Transfer)> payouts,
        CancellationToken cancellationToken
    );

    /// <summary>Like <see cref="IChainAccount.DraftAsync"/>, for a payment whose nonce was deferred.</summary>
    Task<Outcome<Func<Draft>>> PrepareNonceAsync(Payment payment, PaymentVersion version, CancellationToken cancellationToken);

    /// <summary>True if the next block can't take a transaction for its fee. False if the nodes don't tell the base fee.</summary>
    Task<bool> IsBelowBaseFeeAsync(PaymentVersion version);

    /// <summary>Refuses a payment without a nonce that the balance can't cover after the payments that have nonces.</summary>
    Task<Refusal?> CheckFundsAsync(Payment payment, PaymentVersion version, CancellationToken cancellationToken);

    ulong NonceOf(PaymentVersion version);

    /// <summary>A transaction with a nonce that its account never reaches, and each time with another.</summary>
    ReadOnlyMemory<byte> OutOfReach(PaymentVersion version);

    /// <summary>The nonce that the chain takes next, as the nodes last told it.</summary>
    ulong NextNonce { get; }

    /// <summary>The nonce that the next order would get, which may be that of an unsigned filler.</summary>
    ulong FreeNonce();

    /// <summary>False where the nodes say that their pools have no transaction with this nonce, the first that the wallet lacks.</summary>
    Task<bool> MayBePooledAsync(ulong nonce, CancellationToken cancellationToken);

    /// <summary>The most that a transfer of nothing to the account itself costs at today's prices.</summary>
    Task<Outcome<UInt256>> FillerFeeAsync(CancellationToken cancellationToken);

    /// <summary>The nonces that a payment takes.</summary>
    static IEnumerable<ulong> NoncesOf(Payment payment) =>
        Enumerable.Range(0, 1 + payment.FurtherNonces).Select(step => payment.Nonce!.Value + (ulong)step);
}

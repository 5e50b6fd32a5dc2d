namespace VaultGrid.Client.Hosting;

/// <summary>Pays without people, from accounts whose key's rules have a permit for this client (docs/build/rules.md).</summary>
public interface IOwnCallWallet
{
    /// <summary>
    /// Orders a payment, compares its transaction with the order, and signs it. After any failure, repeat it with the same order. One that
    /// the rules refuse gives its nonce and its id back.
    /// </summary>
    Task<Outcome<PaymentStatus>> PayAsync(string account, PaymentOrder order, CancellationToken cancellationToken);
}

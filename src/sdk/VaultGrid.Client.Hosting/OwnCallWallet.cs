namespace VaultGrid.Client.Hosting;

/// <summary>Pays by the own calls of a host's client.</summary>
internal sealed class OwnCallWallet(GridConnection connection) : IOwnCallWallet
{
    private readonly OwnCallPayers _payers = new(connection.Unverified, connection.Identity, connection.Keys.Verifier);

    public Task<Outcome<PaymentStatus>> PayAsync(string account, PaymentOrder order, CancellationToken cancellationToken) =>
        _payers.UseAsync(account, payer => payer.PayAsync(order, cancellationToken), cancellationToken);
}

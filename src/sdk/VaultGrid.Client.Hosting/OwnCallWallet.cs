using System.Collections.Concurrent;

namespace VaultGrid.Client.Hosting;

/// <summary>Keeps an <see cref="OwnCallPayer"/> for each account.</summary>
internal sealed class OwnCallWallet(GridConnection connection) : IOwnCallWallet
{
    private readonly ConcurrentDictionary<string, OwnCallPayer> _payers = new();

    public async Task<Outcome<PaymentStatus>> PayAsync(string account, PaymentOrder order, CancellationToken cancellationToken)
    {
        if (!_payers.TryGetValue(account, out var payer))
        {
            if (!(await OpenAsync(account, cancellationToken).ConfigureAwait(false)).Is(out payer, out var refusal))
                return refusal;
            _payers[account] = payer;
        }

        // A payer knows the tokens that the policy had when it was opened, which may be why it refused.
        var paid = await payer.PayAsync(order, cancellationToken).ConfigureAwait(false);
        if (paid.Refusal is { } refused && !refused.Code.IsRetriable())
            _payers.TryRemove(account, out _);
        return paid;
    }

    private Task<Outcome<OwnCallPayer>> OpenAsync(string account, CancellationToken cancellationToken) =>
        connection.Keys.Verifier is { } verifier
            ? OwnCallPayer.OpenAsync(connection.Unverified, connection.Identity, account, verifier, cancellationToken)
            : OwnCallPayer.OpenAsync(connection.Unverified, connection.Identity, account, cancellationToken);
}

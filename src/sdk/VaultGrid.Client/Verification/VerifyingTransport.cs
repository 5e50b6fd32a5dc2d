using VaultGrid.Client.Operations;

namespace VaultGrid.Client;

/// <summary>Verifies each order, and each address at which the wallet says it is paid, so that no program can forget to.</summary>
/// <param name="next">The way to the grid.</param>
/// <param name="grid">The same, as a client.</param>
/// <param name="verifier">Null without pins: answers are then only compared with what was asked.</param>
/// <param name="identity">Signs that a request was compared.</param>
/// <param name="onUnverified">Told the id of an operation whose answer is not verified, and why.</param>
internal sealed class VerifyingTransport(
    IOperationTransport next,
    IVaultGrid grid,
    GridVerifier? verifier,
    TlsIdentity identity,
    Action<string, Refusal> onUnverified
) : IOperationTransport
{
    private readonly OrderVerifier _orders = new(grid, verifier) { Requester = identity };

    public GridSites Sites => next.Sites;

    public async Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull
    {
        if (Order(operation, arguments, cancellationToken) is Task<Outcome<TAnswer>> ordering)
        {
            var ordered = await ordering.ConfigureAwait(false);
            if (ordered.Refusal is { Code: RefusalCode.GridUnverified } difference)
                onUnverified(operation.Id, difference);
            return ordered;
        }

        var outcome = await next.SendAsync(operation, arguments, cancellationToken).ConfigureAwait(false);
        if (
            !outcome.Is(out var answer, out _)
            || await VerifyAsync(arguments, answer, cancellationToken).ConfigureAwait(false) is not { } refusal
        )
            return outcome;
        onUnverified(operation.Id, refusal);
        return refusal;
    }

    private static async Task<Outcome<T>> StatusAsync<T>(Task<Outcome<VerifiedOrder<T>>> ordering)
        where T : notnull => (await ordering.ConfigureAwait(false)).Then<T>(verified => verified.Status);

    // Null for an operation that orders nothing.
    private object? Order(object operation, object arguments, CancellationToken cancellationToken) =>
        arguments switch
        {
            (string account, PaymentOrder order) when ReferenceEquals(operation, WalletOperations.SendPayment) => StatusAsync(
                _orders.SendAsync(account, order, cancellationToken)
            ),
            (string account, BatchOrder order) when ReferenceEquals(operation, BatchOperations.SendBatch) => StatusAsync(
                _orders.SendBatchAsync(account, order, cancellationToken)
            ),
            (string account, string id, ReplacementOrder order) when ReferenceEquals(operation, WalletOperations.SpeedUpPayment) =>
                StatusAsync(_orders.SpeedUpAsync(account, id, order, cancellationToken)),
            (string account, string id, ReplacementOrder order) when ReferenceEquals(operation, WalletOperations.CancelPayment) =>
                StatusAsync(_orders.CancelAsync(account, id, order, cancellationToken)),
            (string account, string id, ReplacementOrder order) when ReferenceEquals(operation, BatchOperations.CancelBatch) =>
                _orders.CancelBatchAsync(account, id, order, cancellationToken),
            _ => null,
        };

    private async Task<Refusal?> VerifyAsync(object arguments, object answer, CancellationToken cancellationToken)
    {
        switch (arguments, answer)
        {
            case ((string name, AddressOrder order), Page<DepositAddress> page):
                return DepositAddresses.Check(order, page)
                    ?? await VerifyAddressesAsync(name, page, cancellationToken).ConfigureAwait(false);
            case ((string name, AddressQuery query), Page<DepositAddress> page):
                return DepositAddresses.Check(query, page)
                    ?? await VerifyAddressesAsync(name, page, cancellationToken).ConfigureAwait(false);
            case (AccountOpening opening, WalletAccountStatus account) when verifier is not null:
                return (await verifier.VerifyOpenedAsync(opening, account, cancellationToken).ConfigureAwait(false)).Refusal;
            case (_, WalletAccountStatus account) when verifier is not null:
                var asked = arguments as string ?? account.Name;
                return (await verifier.VerifyAccountAsync(asked, account, cancellationToken).ConfigureAwait(false)).Refusal;
            case (_, Page<WalletAccountStatus> page):
                foreach (var account in page.Items)
                {
                    if (await VerifyAsync(account.Name, account, cancellationToken).ConfigureAwait(false) is { } refusal)
                        return refusal;
                }

                return null;
            default:
                return null;
        }
    }

    private Task<Refusal?> VerifyAddressesAsync(string name, Page<DepositAddress> page, CancellationToken cancellationToken) =>
        DepositAddresses.VerifyAsync(grid.Wallet, name, page.Items, verifier, cancellationToken);
}

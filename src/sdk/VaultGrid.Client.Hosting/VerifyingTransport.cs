using System.Runtime.CompilerServices;
using VaultGrid.Client.Operations;

namespace VaultGrid.Client.Hosting;

/// <summary>Verifies each address at which the wallet says it is paid, so that no program can forget to.</summary>
internal sealed class VerifyingTransport(IOperationTransport next, GridVerifier verifier, ILogger logger) : IOperationTransport
{
    public GridSites Sites => next.Sites;

    public async Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull
    {
        var outcome = await next.SendAsync(operation, arguments, cancellationToken).ConfigureAwait(false);
        if (
            !outcome.Is(out var answer, out _)
            || await VerifyAsync(arguments, answer, cancellationToken).ConfigureAwait(false) is not { } refusal
        )
            return outcome;
        Log.NotVerified(logger, operation.Id, refusal);
        return refusal;
    }

    private async Task<Refusal?> VerifyAsync(object arguments, object answer, CancellationToken cancellationToken)
    {
        switch (arguments, answer)
        {
            case (AccountOpening opening, WalletAccountStatus account):
                return (await verifier.VerifyOpenedAsync(opening, account, cancellationToken).ConfigureAwait(false)).Refusal;
            case (_, WalletAccountStatus account):
                var name = arguments as string ?? account.Name;
                return (await verifier.VerifyAccountAsync(name, account, cancellationToken).ConfigureAwait(false)).Refusal;
            case (_, Page<WalletAccountStatus> page):
                foreach (var account in page.Items)
                {
                    if (await VerifyAsync(account.Name, account, cancellationToken).ConfigureAwait(false) is { } refusal)
                        return refusal;
                }

                return null;
            case (ITuple call, Page<DepositAddress> page):
                return await VerifyAddressesAsync((string)call[0]!, page.Items, cancellationToken).ConfigureAwait(false);
            default:
                return null;
        }
    }

    private async Task<Refusal?> VerifyAddressesAsync(
        string name,
        IReadOnlyList<DepositAddress> addresses,
        CancellationToken cancellationToken
    ) =>
        (await next.SendAsync(WalletOperations.GetWalletAccount, name, cancellationToken).ConfigureAwait(false)).Is(
            out var account,
            out var refusal
        )
            ? (await verifier.VerifyAddressesAsync(name, account, addresses, cancellationToken).ConfigureAwait(false)).Refusal
            : refusal;
}

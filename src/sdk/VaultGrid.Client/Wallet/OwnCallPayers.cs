using System.Collections.Concurrent;

namespace VaultGrid.Client;

/// <summary>Keeps an <see cref="OwnCallPayer"/> for each account. Thread-safe.</summary>
internal sealed class OwnCallPayers(IVaultGrid grid, TlsIdentity identity, GridVerifier? verifier)
{
    private readonly ConcurrentDictionary<string, OwnCallPayer> _payers = new();

    public async Task<Outcome<T>> UseAsync<T>(string account, Func<OwnCallPayer, Task<Outcome<T>>> use, CancellationToken cancellationToken)
        where T : notnull
    {
        if (!_payers.TryGetValue(account, out var payer))
        {
            if (!(await OpenAsync(account, cancellationToken).ConfigureAwait(false)).Is(out payer, out var refusal))
                return refusal;
            _payers[account] = payer;
        }

        // A payer knows the tokens that the policy had when it was opened, which may be why it refused.
        var used = await use(payer).ConfigureAwait(false);
        if (used.Refusal is { } refused && !refused.Code.IsRetriable())
            _payers.TryRemove(account, out _);
        return used;
    }

    /// <summary>The same with the policy that the grid shows now. Enclaves are asked only if that or the key's clusters are new.</summary>
    public async Task<Outcome<T>> UseCurrentAsync<T>(
        string account,
        Func<OwnCallPayer, Task<Outcome<T>>> use,
        CancellationToken cancellationToken
    )
        where T : notnull
    {
        if (_payers.TryGetValue(account, out var payer) && !await IsCurrentAsync(payer, cancellationToken).ConfigureAwait(false))
            _payers.TryRemove(account, out _);
        return await UseAsync(account, use, cancellationToken).ConfigureAwait(false);
    }

    private async Task<bool> IsCurrentAsync(OwnCallPayer payer, CancellationToken cancellationToken) =>
        (await AccountPolicy.FindAsync(grid, payer.Account, cancellationToken).ConfigureAwait(false)).Is(out var now, out _)
        && now.Policy.Number == payer.Policy.Number
        && now.Account.Clusters.SequenceEqual(payer.Account.Clusters);

    private Task<Outcome<OwnCallPayer>> OpenAsync(string account, CancellationToken cancellationToken) =>
        verifier is null
            ? OwnCallPayer.OpenAsync(grid, identity, account, cancellationToken)
            : OwnCallPayer.OpenAsync(grid, identity, account, verifier, cancellationToken);
}

using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>The assets that accounts know now, for one chain's watcher. A transfer of any other token is no movement.</summary>
internal sealed class AccountTokens(ChainLink chain, IWalletStore accounts, IGrainFactory grains)
{
    private readonly Dictionary<string, WalletKey> _keys = [];

    /// <summary>Refused only where the account's key is away and its rules were never read: going on could lose a deposit.</summary>
    public async Task<Outcome<ChainAssets>> OfAsync(string name, CancellationToken cancellationToken) =>
        await ReadAsync(name, cancellationToken) is { } refusal
            ? refusal with
            {
                Detail = $"the tokens in the rules of an account's key can't be read ({refusal.Code.Name()})",
            }
            : chain.Assets(KeyOf(name)?.Policy.Rules?.Book ?? TokenBook.BuiltIn);

    /// <summary>Reads an account's key anew. Answers why nothing is known of it, if that passes.</summary>
    public async Task<Refusal?> ReadAsync(string name, CancellationToken cancellationToken)
    {
        if (await accounts.FindAccountAsync(name, cancellationToken) is not { Key: not null } account)
            return null;
        if (!(await WalletKey.FindAsync(grains, account, KeyOf(name), cancellationToken)).Is(out var key, out var refusal))
            return KeyOf(name) is null && refusal.Code.IsRetriable() ? refusal : null;
        _keys[name] = key;
        return null;
    }

    /// <summary>An account's key as it was last read; null for a user's own, and for one that is gone.</summary>
    public WalletKey? KeyOf(string name) => _keys.GetValueOrDefault(name);
}

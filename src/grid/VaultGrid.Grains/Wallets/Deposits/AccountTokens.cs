using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>The assets that accounts know now, for one chain's watcher. A transfer of any other token is no movement.</summary>
internal sealed class AccountTokens(ChainLink chain, IWalletStore accounts, IGrainFactory grains)
{
    private readonly Dictionary<string, WalletKey> _keys = [];

    /// <summary>Refused only where the account's key is away and its rules were never read: going on could lose a deposit.</summary>
    public async Task<Outcome<ChainAssets>> OfAsync(string name, CancellationToken cancellationToken)
    {
        var known = _keys.GetValueOrDefault(name);
        if (await accounts.FindAccountAsync(name, cancellationToken) is { Key: not null } account)
        {
            if ((await WalletKey.FindAsync(grains, account, known, cancellationToken)).Is(out var key, out var refusal))
                known = _keys[name] = key;
            else if (known is null && refusal.Code.IsRetriable())
                return refusal with { Detail = $"the tokens in the rules of an account's key can't be read ({refusal.Code.Name()})" };
        }

        return chain.Assets(known?.Policy.Rules?.Book ?? TokenBook.BuiltIn);
    }
}

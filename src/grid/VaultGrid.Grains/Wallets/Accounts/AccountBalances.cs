using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>Reports an account's balance of each asset.</summary>
internal sealed class AccountBalances(
    ChainLink chain,
    IChainAccount onChain,
    AccountPolicyReader accountTerms,
    ReservedFunds reserved,
    ScreeningHolds held
)
{
    public async Task<Outcome<WalletPage<BalanceReport>>> ReadAsync(CancellationToken cancellationToken)
    {
        // If the key is deleted or unavailable, balances are still reported, except for custom tokens that its policy defines.
        var tokens = (await accountTerms.ReadAsync(cancellationToken)).Is(out var terms, out _) ? terms.Tokens : TokenBook.BuiltIn;
        var assets = chain.Assets(tokens);
        _ = await reserved.RefreshAsync();
        await held.RefreshAsync(terms, cancellationToken);
        if (!(await onChain.BalancesAsync(assets.All, cancellationToken)).Is(out var balances, out var refusal))
            return refusal;
        return new WalletPage<BalanceReport>([
            .. balances.Zip(assets.All, (balance, asset) => balance with { Asset = assets.UnitOf(asset) }),
        ]);
    }
}

namespace VaultGrid.Client;

/// <summary>A wallet account of a key of the grid, with that key's policy and its holders now. All is the grid's word.</summary>
internal sealed record AccountPolicy(WalletAccountStatus Account, KeyPolicy Policy)
{
    public static async Task<Outcome<AccountPolicy>> FindAsync(
        IVaultGrid grid,
        WalletAccountStatus account,
        CancellationToken cancellationToken
    )
    {
        if (account is not { KeyId: { } name, Key: { } hash })
            return new Refusal(RefusalCode.KeyUnknown, $"the key of '{account.Name}' is its user's own: no call to the grid signs with it");
        Refusal? refusal = null;
        foreach (var cluster in account.Clusters)
        {
            if (
                !(await grid.GetKeyAsync(cluster, name, cancellationToken).ConfigureAwait(false)).Is(out var key, out refusal)
                || key.Key != hash
            )
                continue;

            // A shared key's other clusters may be at sites that this client doesn't reach.
            if (KeyKinds.TryParse(key.Kind, out var kind) && kind.IsShared())
                break;
            return Of(account, key.PolicyDocument);
        }

        if (refusal is { Code: not RefusalCode.KeyUnknown })
            return refusal;
        return (await grid.SharedKeys.GetAsync(hash, cancellationToken).ConfigureAwait(false)).Then(shared =>
            Of(account with { Clusters = shared.Clusters }, shared.PolicyDocument)
        );
    }

    private static Outcome<AccountPolicy> Of(WalletAccountStatus account, ReadOnlyMemory<byte> document) =>
        KeyPolicy.Parse(document.Span).Then<AccountPolicy>(policy => new AccountPolicy(account, policy));
}

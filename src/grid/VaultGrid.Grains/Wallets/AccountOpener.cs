namespace VaultGrid.Grains.Wallets;

/// <summary>Opens accounts.</summary>
internal sealed class AccountOpener(IGrainFactory grains, IWalletStore store, WalletChains chains)
{
    public async Task<Outcome<WalletAccount>> OpenAsync(OpenAccount command, CancellationToken cancellationToken)
    {
        if (WalletNames.Check(command.Name) is { } misnamed) return misnamed;
        if (!chains.Find(command.Chain).Is(out var chain, out var refusal)) return refusal;
        var described = command switch
        {
            { Cluster: { } cluster, KeyId: { } key, OwnKey: null } => await OfGridAsync(command, chain, cluster, key, cancellationToken),
            { KeyId: null, OwnKey: not null, Path: null } when chain is BitcoinLink =>
                new Refusal(RefusalCode.InputMalformed, $"an extended public key doesn't say which addresses its holder signs for: give its account's path, such as {chain.FirstPath(KeyKind.Bip32)}"),
            { KeyId: null, OwnKey: { } own } => DerivationPath.Parse(command.Path ?? chain.FirstPath(KeyKind.Bip32))
                .Then(path => chain.AddressOf(own, path).Then<WalletAccount>(address => Describe(command, chain, path, address))),
            _ => new Refusal(RefusalCode.InputMalformed, "an account is either of a key of the grid, given by cluster and name, or of a user's own key"),
        };
        if (!described.Is(out var account, out refusal)) return refusal;

        await store.AddAsync(account, PlaceOf(account));
        return await store.FindAccountAsync(account.Name, cancellationToken) switch
        {
            null => new Refusal(RefusalCode.WalletConflict, $"{account.Address} on {account.Chain} is an account under another name already"),
            var stored when PlaceOf(stored) != PlaceOf(account) => new Refusal(RefusalCode.WalletConflict, $"another account has the name '{account.Name}'"),
            var stored => stored,
        };
    }

    // Anybody can claim an address as their own. That must keep neither its key's holders nor another customer from opening it.
    private static string PlaceOf(WalletAccount account) => $"{account.Chain} {account.Address} {account.Key?.ToString() ?? $"own {string.Join(',', account.Clusters)}"}";

    private static WalletAccount Describe(OpenAccount command, ChainLink chain, DerivationPath path, AccountAddress address) => new()
    {
        Name = command.Name, Chain = chain.Id, Address = address.Address, ExtendedKey = address.ExtendedKey, Path = path.ToString(), Clusters = command.Cluster is { } cluster ? [cluster] : [],
    };

    private async Task<Outcome<WalletAccount>> OfGridAsync(OpenAccount command, ChainLink chain, ClusterId cluster, KeyId name, CancellationToken cancellationToken)
    {
        if (!(await WalletKey.FindAsync(grains, cluster, name, null, cancellationToken)).Is(out var key, out var refusal)) return refusal;
        if (!DerivationPath.Parse(command.Path ?? chain.FirstPath(key.Kind)).Is(out var path, out refusal)) return refusal;
        return (await key.DeriveAsync(grains, cluster, path, cancellationToken))
            .Then(extended => chain.AddressOf(key, path, extended))
            .Then<WalletAccount>(address => Describe(command, chain, path, address) with { KeyId = name, Key = key.Key, Clusters = [cluster, .. key.Clusters.Remove(cluster)] });
    }
}

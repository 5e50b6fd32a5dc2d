namespace VaultGrid.Grains.Wallets;

/// <summary>Opens accounts.</summary>
internal sealed class AccountOpener(IGrainFactory grains, IWalletStore store, WalletChains chains)
{
    public async Task<Outcome<WalletAccount>> OpenAsync(OpenAccount command, CancellationToken cancellationToken)
    {
        if (WalletNames.CheckChosenName(command.Name) is { } misnamed)
            return misnamed;
        if (!chains.Find(command.Chain).Is(out var chain, out var refusal))
            return refusal;
        var described = command switch
        {
            { Cluster: { } cluster, KeyId: { } key, OwnKey: null } => await OfGridAsync(command, chain, cluster, key, cancellationToken),
            { KeyId: null, OwnKey: { } key } => chain
                .OwnAccountOf(key, command.Path)
                .Then<WalletAccount>(own =>
                    Describe(command, chain, own.Path, own.Address) with
                    {
                        MasterFingerprint = own.MasterFingerprint,
                    }
                ),
            _ => new Refusal(
                RefusalCode.InputMalformed,
                "an account is either of a key of the grid, given by cluster and name, or of a user's own key"
            ),
        };
        if (!described.Is(out var account, out refusal))
            return refusal;

        if (
            await store.FindAccountAsync(account.Name, cancellationToken) is null
            && (await grains.Journal().AdmitAsync(account, cancellationToken)).Refusal is { } unadmitted
        )
            return unadmitted.ToRefusal();
        await store.AddAsync(account, PlaceOf(account));
        return await store.FindAccountAsync(account.Name, cancellationToken) switch
        {
            null => new Refusal(
                RefusalCode.WalletConflict,
                $"{account.Address} on {account.Chain} is an account under another name already"
            ),
            var stored when PlaceOf(stored) != PlaceOf(account) => new Refusal(
                RefusalCode.WalletConflict,
                $"another account has the name '{account.Name}'"
            ),
            var stored when account.MasterFingerprint is { } master && master != stored.MasterFingerprint => await SetFingerprintAsync(
                stored,
                master,
                cancellationToken
            ),
            var stored => stored,
        };
    }

    // The fingerprint is only a hint for signers, so opening the account again may add or correct it.
    private async Task<Outcome<WalletAccount>> SetFingerprintAsync(WalletAccount stored, uint master, CancellationToken cancellationToken)
    {
        var changed = stored with { MasterFingerprint = master, Version = stored.Version + 1 };
        if (!await store.CommitAsync(changed, []))
            return new Refusal(RefusalCode.GridUnavailable, "a payment has just changed the account; open it again");
        await grains.GetGrain<IWalletAccountGrain>(stored.Name).WakeAsync(null, cancellationToken);
        return changed;
    }

    // Anybody can claim an address as their own. That must keep neither its key's holders nor another customer from opening it.
    private static string PlaceOf(WalletAccount account) =>
        $"{account.Chain} {account.Address} {account.Key?.ToString() ?? $"own {string.Join(',', account.Clusters)}"}";

    private static WalletAccount Describe(OpenAccount command, ChainLink chain, DerivationPath path, AccountAddress address) =>
        new()
        {
            Name = command.Name,
            Chain = chain.Id,
            Address = address.Address,
            ExtendedKey = address.ExtendedKey,
            Path = path.ToString(),
            Clusters = command.Cluster is { } cluster ? [cluster] : [],
        };

    private async Task<Outcome<WalletAccount>> OfGridAsync(
        OpenAccount command,
        ChainLink chain,
        ClusterId cluster,
        KeyId name,
        CancellationToken cancellationToken
    )
    {
        if (
            !(await WalletKey.FindAsync(grains, cluster, name, hash: null, known: null, cancellationToken)).Is(out var key, out var refusal)
        )
            return refusal;
        var first = key.ImportedPath is null ? chain.FirstPath(key.Kind) : chain.FirstImportedPath;
        if (!DerivationPath.Parse(command.Path ?? first).Is(out var path, out refusal))
            return refusal;
        return (await key.DeriveAsync(grains, cluster, path, cancellationToken))
            .Then(extended => chain.AddressOf(key, path, extended))
            .Then<WalletAccount>(address =>
                Describe(command, chain, path, address) with
                {
                    KeyId = name,
                    Key = key.Key,
                    ImportedPath = key.ImportedPath?.ToString(),
                    Clusters = [cluster, .. key.Clusters.Remove(cluster)],
                }
            );
    }
}

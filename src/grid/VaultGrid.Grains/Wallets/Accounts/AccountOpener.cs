namespace VaultGrid.Grains.Wallets;

/// <summary>Opens one account.</summary>
internal sealed class AccountOpener(IGrainFactory grains, IWalletStore store, WalletChains chains)
{
    private WalletKey? _key;

    public async Task<Outcome<WalletAccount>> OpenAsync(OpenAccount command, CancellationToken cancellationToken)
    {
        var opened = await FindOrAddAsync(command, cancellationToken);
        if (!opened.Is(out var account, out _))
            return opened;

        // Nobody is told the address of a screened account before it is watched. What a repetition can't cure, doctor names.
        if (await ScreenedWatches.StartAsync(grains, account, _key, cancellationToken) is { } unwatched && unwatched.Code.IsRetriable())
            return unwatched with { Detail = $"the account's deposits are screened, and its watcher can't start: {unwatched.Detail}" };
        return command.UsedElsewhere is { } wanted
            ? (await grains.GetGrain<IWalletAccountGrain>(account.Name).SetUsedElsewhereAsync(wanted, cancellationToken)).ToOutcome()
            : opened;
    }

    private async Task<Outcome<WalletAccount>> FindOrAddAsync(OpenAccount command, CancellationToken cancellationToken)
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
        account = account with { ChainRule = new() { OpenedAt = await chain.UsedNoncesAsync(account.Address) } };

        if (await store.FindAccountAsync(account.Name, cancellationToken) is null)
        {
            var recalled = await grains.Ledgers().RecallAsync(account, cancellationToken);
            if (recalled.Refusal is { } forgotten)
                return forgotten.ToRefusal();
        }

        await store.AddAsync(account with { Ledger = new() }, account.Place());
        if (await store.FindAccountAsync(account.Name, cancellationToken) is not { } stored)
            return PlaceIsTaken(account);
        if (stored.Place() != account.Place())
            return await MoveAsync(stored, account, cancellationToken);

        // The fingerprint is only a hint for signers, so opening the account again may add or correct it.
        if (account.MasterFingerprint is { } master && master != stored.MasterFingerprint)
            return (
                await grains.Account(account.Name).ReviseAsync(stored with { MasterFingerprint = master }, cancellationToken)
            ).ToOutcome();

        // It opens also while its holders are away, and gets its ledger when they are back.
        if (stored.Ledger is not { IsSeeded: true })
            _ = await grains.Account(account.Name).CatchUpAsync(cancellationToken);
        return stored;
    }

    private static Refusal PlaceIsTaken(WalletAccount account) =>
        new(RefusalCode.WalletConflict, $"{account.Address} on {account.Chain} is an account under another name already");

    // Only a key of the grid shows that it has the address. A claim in another cluster may be another customer's, and stays theirs.
    private async Task<Outcome<WalletAccount>> MoveAsync(WalletAccount stored, WalletAccount moved, CancellationToken cancellationToken)
    {
        var isOthersClaim = stored.Key is null && stored.Clusters.Except(moved.Clusters).Any();
        if (moved.Key is null || moved.LedgerName() != stored.LedgerName() || isOthersClaim)
            return new Refusal(RefusalCode.WalletConflict, $"another account has the name '{moved.Name}'");
        if ((await store.ListSiblingsAsync(stored, cancellationToken)).Any(other => other.Place() == moved.Place()))
            return PlaceIsTaken(moved);
        return (await grains.Account(moved.Name).ReviseAsync(moved, cancellationToken)).ToOutcome();
    }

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
        _key = key;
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

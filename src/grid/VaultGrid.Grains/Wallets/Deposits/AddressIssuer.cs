namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Gives customers their deposit addresses. Any silo may do so at any time: the store's unique keys decide races, and the answer is what
/// the store has afterwards.
/// </summary>
internal sealed class AddressIssuer(
    IGrainFactory grains,
    IDepositStore store,
    IWalletStore accounts,
    ChainLink chain,
    WalletAccount account
)
{
    private const int MostAtOnce = 500;

    private readonly DerivationPath _branch = chain.Family.DepositBranchOf(DerivationPath.Parse(account.Path).Value);
    private readonly AddressClaims _claims = new(chain.Id, store, accounts);

    public async Task<Outcome<WalletPage<WatchedAddress>>> IssueAsync(
        ImmutableArray<string> references,
        CancellationToken cancellationToken
    )
    {
        if (Check(references) is { } malformed)
            return malformed;
        if (!(await WalletKey.FindAsync(grains, account, null, cancellationToken)).Is(out var key, out var refusal))
            return refusal;
        var addressAt = chain.DepositAddresses(account, key);
        if (!(await BranchKeyAsync(key, cancellationToken)).Is(out var branch, out refusal))
            return refusal;

        var issued = new Dictionary<string, WatchedAddress>();
        for (var attempt = 0; await MissingAsync() is [_, ..] missing; attempt++)
        {
            if (attempt == DepositPaths.Attempts)
                return new Refusal(RefusalCode.WalletConflict, $"all addresses of '{missing[0]}' are taken: give it another reference");
            if (!Derive(missing, attempt).Is(out var candidates, out refusal))
                return refusal;
            if (await AddAsync(candidates, cancellationToken) is { } unwatched)
                return unwatched;
        }

        return new WalletPage<WatchedAddress>([.. references.Select(reference => issued[reference])]);

        async Task<List<string>> MissingAsync()
        {
            foreach (var address in await store.FindIssuedAsync(account.Name, references.Except(issued.Keys), cancellationToken))
                issued[address.Reference!] = address;
            return [.. references.Except(issued.Keys)];
        }

        Outcome<List<WatchedAddress>> Derive(List<string> missing, int attempt)
        {
            var derived = new List<WatchedAddress>();
            foreach (var reference in missing)
            {
                var index = DepositPaths.IndexOf(account.Address, reference, attempt);
                var path = _branch.Child(index);
                if (!branch.Derive(index).Then(child => addressAt(path, child)).Is(out var address, out var unspendable))
                    return unspendable with { Detail = $"{unspendable.Detail}: deposit addresses need the paths {_branch}/*" };
                derived.Add(new WatchedAddress(account.Name, chain.Id, address, reference, path.ToString(), FirstBlock: 0));
            }

            return derived;
        }
    }

    private Refusal? Check(ImmutableArray<string> references)
    {
        if (account.Key is null)
            return new Refusal(
                RefusalCode.InputUnsupported,
                $"deposit addresses need a key of the grid, and '{account.Name}' has your own"
            );
        return references.Length is 0 or > MostAtOnce
            ? new Refusal(RefusalCode.InputMalformed, $"an order has 1 to {MostAtOnce} references, not {references.Length}")
            : references.Select(DepositPaths.CheckReference).FirstOrDefault(fault => fault is not null);
    }

    private async Task<Outcome<ExtendedPublicKey>> BranchKeyAsync(WalletKey key, CancellationToken cancellationToken)
    {
        Outcome<ExtendedPublicKey> derived = default;
        foreach (var cluster in account.Clusters)
        {
            derived = await key.DeriveAsync(grains, cluster, _branch, cancellationToken);
            if (derived.Refusal is null)
                break;
        }

        return derived;
    }

    private async Task<Refusal?> AddAsync(List<WatchedAddress> candidates, CancellationToken cancellationToken)
    {
        if (await store.FindAddressAsync(chain.Id, account.Address, account.Name, cancellationToken) is null)
        {
            var watched = await grains.GetGrain<IChainWatcherGrain>(chain.Id).WatchAsync(account, null, cancellationToken);
            if (watched.ToOutcome().Refusal is { } unwatched)
                return unwatched;
        }

        var free = candidates.ToList();
        foreach (var other in await store.FindAddressesAsync(candidates.Select(one => one.Address), cancellationToken))
        {
            if (await _claims.IsGridsAsync(other, cancellationToken))
                free.RemoveAll(one => one.Address == other.Address && one.Reference != other.Reference);
        }

        var firstBlock = (await store.FindWatchAsync(chain.Id, cancellationToken))!.Tip.Number + 1;
        await store.AddAddressesAsync([.. free.Select(one => one with { FirstBlock = firstBlock })]);
        return null;
    }
}

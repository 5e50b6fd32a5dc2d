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

    private delegate Outcome<List<WatchedAddress>> Deriver(IEnumerable<(string Reference, uint Index)> places);

    public async Task<Outcome<WalletPage<WatchedAddress>>> IssueAsync(
        ImmutableArray<string> references,
        CancellationToken cancellationToken
    )
    {
        if (Check(references) is { } malformed)
            return malformed;
        if (await grains.CatchUpAsync(account.Name, cancellationToken) is { } hold)
            return hold;
        if (!(await DeriverAsync(cancellationToken)).Is(out var derive, out var refusal))
            return refusal;

        var issued = new Dictionary<string, WatchedAddress>();
        for (var attempt = 0; await UnissuedAsync() is [_, ..] missing; attempt++)
        {
            if (attempt == DepositPaths.Attempts)
                return new Refusal(RefusalCode.WalletConflict, $"all addresses of '{missing[0]}' are taken: give it another reference");
            var places = missing.Select(reference => (reference, DepositPaths.IndexOf(account.Address, reference, attempt)));
            if (!derive(places).Is(out var candidates, out refusal))
                return refusal;
            if (await AddAsync(candidates.Select(one => one with { NeedsNote = true }), cancellationToken) is { } unwatched)
                return unwatched;
        }

        // A customer may pay to an address as soon as it is told, and must be credited also if the database forgets it.
        var fresh = issued.Values.Where(address => address.NeedsNote is true).ToList();
        if (await grains.AppendToLedgerAsync(account, fresh.Select(NoteOf)) is { } unnoted)
            return unnoted;
        await store.ChangeAddressesAsync([.. fresh.Select(address => address with { NeedsNote = null })]);
        return new WalletPage<WatchedAddress>([.. references.Select(reference => issued[reference])]);

        async Task<List<string>> UnissuedAsync()
        {
            foreach (var address in await store.FindIssuedAsync(account.Name, references.Except(issued.Keys), cancellationToken))
                issued[address.Reference!] = address;
            return [.. references.Except(issued.Keys)];
        }
    }

    /// <summary>Records that the notes of stored addresses are firm.</summary>
    public async Task MarkNotedAsync(IReadOnlyList<AddressNote> notes, CancellationToken cancellationToken)
    {
        var stored = await store.FindIssuedAsync(account.Name, notes.Select(note => note.Reference), cancellationToken);
        var noted = stored.Where(address => address.NeedsNote is true).IntersectBy(notes, NoteOf);
        await store.ChangeAddressesAsync([.. noted.Select(address => address with { NeedsNote = null })]);
    }

    /// <summary>The notes whose references have no address, or another that nobody was given.</summary>
    public async Task<List<AddressNote>> MissingAsync(IReadOnlyList<AddressNote> notes, CancellationToken cancellationToken)
    {
        var stored = (await store.FindIssuedAsync(account.Name, notes.Select(note => note.Reference), cancellationToken)).ToLookup(
            address => address.Reference
        );
        return
        [
            .. notes
                .DistinctBy(note => note.Reference)
                .Where(note => stored[note.Reference].All(address => address.NeedsNote is true && NoteOf(address).Index != note.Index)),
        ];
    }

    /// <summary>
    /// The first block in which a noted address could be paid, but wasn't watched according to this database; null if there is none.
    /// A restored address counts too: a second failover may have lost the rescan that was ordered for it.
    /// </summary>
    public async Task<ulong?> FirstUnwatchedBlockAsync(IReadOnlyList<AddressNote> notes, CancellationToken cancellationToken)
    {
        var stored = await store.FindIssuedAsync(account.Name, notes.Select(note => note.Reference), cancellationToken);
        var watchedFrom = stored.Select(NoteOf).ToLookup(own => (own.Reference, own.Index), own => own.FirstBlock);
        return notes
            .Where(note => watchedFrom[(note.Reference, note.Index)].All(block => block > note.FirstBlock))
            .Min(note => (ulong?)note.FirstBlock);
    }

    /// <summary>Gives references their missing addresses, unless another customer was given those since. Answers how many.</summary>
    public async Task<Outcome<int>> RecoverAsync(IReadOnlyList<AddressNote> missing, CancellationToken cancellationToken)
    {
        var places = missing.Select(note => (note.Reference, note.Index));
        if (!(await DeriverAsync(cancellationToken)).Then(derive => derive(places)).Is(out var derived, out var refusal))
            return refusal;
        List<WatchedAddress> rivals =
        [
            .. await store.FindIssuedAsync(account.Name, missing.Select(note => note.Reference), cancellationToken),
            .. await store.FindAddressesAsync(derived.Select(one => one.Address), cancellationToken),
        ];
        await store.RemoveAddressesAsync(rivals.FindAll(rival => rival.NeedsNote is true && rival.Account == account.Name));
        if (await AddAsync(derived, cancellationToken) is { } unwatched)
            return unwatched;
        return missing.Count - (await MissingAsync(missing, cancellationToken)).Count;
    }

    /// <summary>Gives a reference the address that a person knows it had. That must be one which the reference can get.</summary>
    public async Task<Refusal?> AdoptAsync(string reference, string written, CancellationToken cancellationToken)
    {
        if (DepositPaths.CheckReference(reference) is { } malformed)
            return malformed;
        if (!chain.Spell(written).Is(out var address, out var refusal))
            return refusal;
        var places = Enumerable
            .Range(0, DepositPaths.Attempts)
            .Select(attempt => (reference, DepositPaths.IndexOf(account.Address, reference, attempt)));
        if (!(await DeriverAsync(cancellationToken)).Then(derive => derive(places)).Is(out var candidates, out refusal))
            return refusal;
        if (candidates.Find(candidate => candidate.Address == address) is not { } given)
            return new Refusal(RefusalCode.WalletConflict, $"'{account.Name}' never gives {address} to '{reference}': check both");
        if (await AddAsync([given with { NeedsNote = true }], cancellationToken) is { } unwatched)
            return unwatched;
        if (!(await IssueAsync([reference], cancellationToken)).Is(out var issued, out refusal))
            return refusal;
        return issued.Items[0].Address == address
            ? null
            : new Refusal(RefusalCode.WalletConflict, $"'{reference}' has {issued.Items[0].Address} by now: tell that customer");
    }

    /// <summary>Opens the hidden account that has swept a deposit address, where the database has forgotten it.</summary>
    public async Task<Refusal?> RecoverPayerAsync(uint index, CancellationToken cancellationToken)
    {
        if (await accounts.FindAccountAsync(WalletNames.OfDepositAddress(account.Name, index), cancellationToken) is not null)
            return null;
        if (!(await DeriverAsync(cancellationToken)).Then(derive => derive([("", index)])).Is(out var derived, out var refusal))
            return refusal;
        await new DepositPayer(account, derived[0].Address, derived[0].Path).StoreAsync(accounts);
        return null;
    }

    public static AddressNote NoteOf(WatchedAddress address) =>
        new()
        {
            Account = address.Account,
            Reference = address.Reference!,
            Index = DerivationPath.Parse(address.Path).Value.Steps[^1],
            FirstBlock = address.FirstBlock,
        };

    private async Task<Outcome<Deriver>> DeriverAsync(CancellationToken cancellationToken)
    {
        if (account.Key is null)
            return new Refusal(
                RefusalCode.InputUnsupported,
                $"deposit addresses need a key of the grid, and '{account.Name}' has your own"
            );
        if (!(await WalletKey.FindAsync(grains, account, null, cancellationToken)).Is(out var key, out var refusal))
            return refusal;
        var addressAt = chain.DepositAddresses(account, key);
        if (!(await BranchKeyAsync(key, cancellationToken)).Is(out var branch, out refusal))
            return refusal;
        return new Deriver(places =>
        {
            var derived = new List<WatchedAddress>();
            foreach (var (reference, index) in places)
            {
                var path = _branch.Child(index);
                if (!branch.Derive(index).Then(child => addressAt(path, child)).Is(out var address, out var unspendable))
                    return unspendable with { Detail = $"{unspendable.Detail}: deposit addresses need the paths {_branch}/*" };
                derived.Add(new WatchedAddress(account.Name, chain.Id, address, reference, path.ToString(), FirstBlock: 0));
            }

            return derived;
        });
    }

    private static Refusal? Check(ImmutableArray<string> references) =>
        references.Length is 0 or > MostAtOnce
            ? new Refusal(RefusalCode.InputMalformed, $"an order has 1 to {MostAtOnce} references, not {references.Length}")
            : references.Select(DepositPaths.CheckReference).FirstOrDefault(fault => fault is not null);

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

    private async Task<Refusal?> AddAsync(IEnumerable<WatchedAddress> candidates, CancellationToken cancellationToken)
    {
        if (await store.FindAddressAsync(chain.Id, account.Address, account.Name, cancellationToken) is null)
        {
            var watched = await grains.GetGrain<IChainWatcherGrain>(chain.Id).WatchAsync(account, null, cancellationToken);
            if (watched.ToOutcome().Refusal is { } unwatched)
                return unwatched;
        }

        var free = candidates.ToList();
        foreach (var other in await store.FindAddressesAsync([.. free.Select(one => one.Address)], cancellationToken))
        {
            if (await _claims.IsGridsAsync(other, cancellationToken))
                free.RemoveAll(one => one.Address == other.Address && one.Reference != other.Reference);
        }

        var firstBlock = (await store.FindWatchAsync(chain.Id, cancellationToken)).StillStored().Tip.Number + 1;
        await store.AddAddressesAsync([.. free.Select(one => one with { FirstBlock = firstBlock })]);
        return null;
    }
}

namespace VaultGrid.Client.Secrets;

/// <summary>The shared keys of a grid. The grid finds them; their holders' signatures prove them.</summary>
internal sealed class SharedKeySource(GridCaller caller, SharedKeyCaller keys) : IKeySource, ISignerSource
{
    public IReadOnlyList<KeyCustody> Custodies => [KeyCustody.Shared];

    public async Task<Outcome<List<KeyDescription>>> ListAsync(CancellationToken cancellationToken) =>
        (await InUseAsync(null, cancellationToken).ConfigureAwait(false)).Then<List<KeyDescription>>(all =>
            PolicyKeyState.Describe(
                all.Select(key =>
                    PolicyKeyState.Read(
                        new KeyReference.Shared(key.Key),
                        key.Key,
                        key.Kind,
                        key.PolicyDocument,
                        key.Clusters,
                        key.Imported is true
                    )
                )
            )
        );

    public async Task<Outcome<List<KeyHandle>>> FindAsync(KeyReference reference, CancellationToken cancellationToken)
    {
        var found = new List<KeyHandle>();
        if (reference is KeyReference.Shared { Hash: var hash })
            return (await ReadAsync(hash, cancellationToken).ConfigureAwait(false)).Then<List<KeyHandle>>(key => new List<KeyHandle>
            {
                new SharedKeyHandle(caller, this, keys, key),
            });
        if (reference is not KeyReference.Named named)
            return found;
        if (!(await InUseAsync(named.Name, cancellationToken).ConfigureAwait(false)).Is(out var all, out var refusal))
            return refusal;
        foreach (var status in all.Where(key => named.Cluster is null || key.Holders.Any(holder => holder.Node.Cluster == named.Cluster)))
        {
            if (!(await keys.VerifyAsync(status.Key, cancellationToken).ConfigureAwait(false)).Is(out var key, out refusal))
                return refusal;
            if (key.Birth.KeyId != named.Name)
                return new Refusal(RefusalCode.KeyUnknown, $"the grid answered for another key than '{named}'");
            found.Add(new SharedKeyHandle(caller, this, keys, key));
        }

        return found;
    }

    public async Task<Outcome<ExpectedSigner>> FindSignerAsync(Hash256 key, CancellationToken cancellationToken) =>
        (await keys.VerifyAsync(key, cancellationToken).ConfigureAwait(false)).Then<ExpectedSigner>(found => found.Signer);

    /// <summary>The version in force, verified; <c>key.unknown</c> if the key was deleted.</summary>
    public Task<Outcome<VerifiedKey>> ReadAsync(Hash256 hash, CancellationToken cancellationToken) =>
        keys.AgreedAsync(cancel => ReadAtSiteAsync(hash, cancel), cancellationToken);

    private async Task<Outcome<VerifiedKey>> ReadAtSiteAsync(Hash256 hash, CancellationToken cancellationToken)
    {
        if (!(await caller.Grid.SharedKeys.GetAsync(hash, cancellationToken).ConfigureAwait(false)).Is(out var status, out var refusal))
            return refusal;
        return IsInUse(status)
            ? await keys.VerifyAsync(hash, cancellationToken).ConfigureAwait(false)
            : new Refusal(RefusalCode.KeyUnknown, $"the key '{status.KeyId}' was deleted");
    }

    private static bool IsInUse(SharedKeyStatus key) => key.State == "in-use";

    private async Task<Outcome<List<SharedKeyStatus>>> InUseAsync(KeyId? name, CancellationToken cancellationToken)
    {
        var listed = await Listing
            .AllAsync(page => caller.Grid.SharedKeys.ListAsync(page, cancellationToken), new SharedKeyQuery { Name = name })
            .ConfigureAwait(false);
        return listed.Then<List<SharedKeyStatus>>(all => all.FindAll(IsInUse));
    }
}

using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Wallets;

/// <summary>A key of the grid as requests name it: one cluster's, one that several clusters hold, or one that nodes share.</summary>
internal sealed record WalletKey(Hash256 Key, KeyKind Kind, Hash256 PolicyHash, KeyPolicy Policy, ImmutableArray<ClusterId> Clusters)
{
    // Shared keys of one name: in other clusters, or deleted.
    private const int Namesakes = 500;

    /// <summary>The account that is this key's <c>m</c>, by its old path; null unless an account was imported.</summary>
    public DerivationPath? ImportedPath { get; private init; }

    /// <summary>When an enclave made or imported the key, by that enclave's clock.</summary>
    public DateTimeOffset Created { get; private init; }

    /// <summary>Of a shared key, whose accounts anybody can derive.</summary>
    public KeyVersion? Version { get; private init; }

    /// <summary>How many clusters sign together with a dealt key; 1 for a cluster's own.</summary>
    public int Threshold { get; private init; } = 1;

    /// <summary>The key of a name in a cluster.</summary>
    /// <param name="grains">Where to ask.</param>
    /// <param name="cluster">The cluster.</param>
    /// <param name="name">The name.</param>
    /// <param name="hash">Finds a shared key whatever the cluster: a resharing may have left it, or it may be at another site.</param>
    /// <param name="known">What was found before, whose policy need not be read again.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public static async Task<Outcome<WalletKey>> FindAsync(
        IGrainFactory grains,
        ClusterId cluster,
        KeyId name,
        Hash256? hash,
        WalletKey? known,
        CancellationToken cancellationToken
    )
    {
        // Every payment looks its key up, so holders are not asked each time: one that hangs would delay them all.
        if (hash is { } sought && known is null or { Version: not null })
        {
            var told = await grains.GetGrain<ISharedKeyGrain>(sought.ToString()).GetKnownAsync(cancellationToken);
            if (told.Value is { IsDeleted: false } same && same.KeyId == name)
                return Of(same, known);
        }

        var found = await grains.GetGrain<IClusterBridgeGrain>(cluster.ToString()).GetKeyAsync(name, cancellationToken);
        if (found.ToOutcome().Is(out var report, out var refusal) && KeyKinds.TryParse(report.Kind, out var kind) && !kind.IsShared())
            return PolicyOf(report.Policy, report.PolicyDocument, known)
                .Then<WalletKey>(policy => new WalletKey(report.Key, kind, report.Policy, policy, report.Threshold?.Clusters ?? [cluster])
                {
                    Created = report.Created,
                    Threshold = report.Threshold?.Threshold ?? 1,
                });
        if (refusal is { Code: not RefusalCode.KeyUnknown })
            return refusal;

        var shared = (await FindSharedAsync(grains, name, cancellationToken)).Find(key => key.Clusters.Contains(cluster));
        return shared is null ? new Refusal(RefusalCode.KeyUnknown, $"cluster {cluster} has no key '{name}'") : Of(shared, known);
    }

    /// <summary>The key of an account, unless another has taken its name.</summary>
    public static async Task<Outcome<WalletKey>> FindAsync(
        IGrainFactory grains,
        WalletAccount account,
        WalletKey? known,
        CancellationToken cancellationToken
    )
    {
        Refusal? first = null;
        foreach (var cluster in account.Clusters)
        {
            if (
                (await FindAsync(grains, cluster, account.KeyId!.Value, account.Key, known, cancellationToken)).Is(
                    out var key,
                    out var refusal
                )
                && key.Key == account.Key
            )
                return key;
            first ??= refusal;
        }

        return first ?? new Refusal(RefusalCode.KeyUnknown, $"the account's key was deleted; '{account.KeyId}' is another key now");
    }

    /// <summary>The extended public key at a path.</summary>
    public async Task<Outcome<ExtendedPublicKey>> DeriveAsync(
        IGrainFactory grains,
        ClusterId cluster,
        DerivationPath path,
        CancellationToken cancellationToken
    )
    {
        if (Version is { } shared)
            return shared.AccountRoot().Then(root => ChildKeys.At(root, path));
        var derived = await grains
            .GetGrain<IClusterBridgeGrain>(cluster.ToString())
            .GetAccountAsync(Policy.KeyId, path.ToString(), cancellationToken);
        return derived.ToOutcome().Then(account => ExtendedPublicKey.FromBytes(account.ExtendedKey.Span));
    }

    private static async Task<List<SharedKeyReport>> FindSharedAsync(IGrainFactory grains, KeyId name, CancellationToken cancellationToken)
    {
        var listed = await grains.GetGrain<ISharedKeyListGrain>(IGridGrain.Key).ListAsync(null, name, Namesakes, cancellationToken);
        var known = await Task.WhenAll(
            listed.Keys.Select(entry => grains.GetGrain<ISharedKeyGrain>(entry.Key.ToString()).GetKnownAsync(cancellationToken))
        );
        return [.. known.Select(answer => answer.Value).OfType<SharedKeyReport>().Where(key => !key.IsDeleted)];
    }

    private static Outcome<WalletKey> Of(SharedKeyReport shared, WalletKey? known) =>
        !KeyKinds.TryParse(shared.Kind, out var kind)
            ? new Refusal(RefusalCode.KeyUnknown, $"the key '{shared.KeyId}' is of the unknown kind '{shared.Kind}'")
            : PolicyOf(shared.Policy, shared.PolicyDocument, known)
                .Then<WalletKey>(policy => new WalletKey(shared.Key, kind, shared.Policy, policy, shared.Clusters)
                {
                    Created = shared.Created,
                    Version = VersionOf(shared),
                    ImportedPath = shared.ImportedPath is { } old and not "m" ? DerivationPath.Parse(old).Value : null,
                });

    private static Outcome<KeyPolicy> PolicyOf(Hash256 hash, ReadOnlyMemory<byte> document, WalletKey? known) =>
        known?.PolicyHash == hash ? known.Policy : KeyPolicy.Parse(document.Span);

    private static KeyVersion VersionOf(SharedKeyReport report)
    {
        var reader = new WireReader(report.Certified.Span);
        return CertifiedVersion.Read(ref reader).Version;
    }
}

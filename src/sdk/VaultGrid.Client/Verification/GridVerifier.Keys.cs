namespace VaultGrid.Client;

// Keys and addresses: within one site, the statement of one member is enough, but for a shared key's new policy.
public sealed partial class GridVerifier
{
    /// <summary>Checks that the pins have no other key in use under a name. It asks nobody.</summary>
    /// <param name="name">The name that the user gave.</param>
    /// <param name="key">The hash of the creation record that the grid answered.</param>
    /// <param name="custody">The only custody that the name can mean; null for any.</param>
    public Outcome<Done> CheckName(KeyReference.Named name, Hash256 key, KeyCustody? custody)
    {
        ArgumentNullException.ThrowIfNull(name);
        return KeyChecks.Name(name, key, custody, Pins.Current) is { } other ? other : default(Done);
    }

    /// <summary>Verifies the grid's report of a key, but for its holders, its time of creation and its count of signatures.</summary>
    /// <param name="cluster">The cluster that was asked.</param>
    /// <param name="name">The name that was asked for.</param>
    /// <param name="report">The answer of <see cref="IVaultGrid.GetKeyAsync"/>.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<StatedKey>> VerifyKeyAsync(
        ClusterId cluster,
        KeyId name,
        KeyStatus report,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(report);
        if (report.Cluster != cluster || report.KeyId != name)
            return Unverified.Because($"the grid answered for another key than '{cluster}/{name}'");
        if (CheckName(new KeyReference.Named(name, cluster), report.Key, null).Refusal is { } other)
            return other;
        IReadOnlyList<ClusterId> clusters = [cluster, .. report.Threshold?.Clusters ?? []];
        return KeyOf(
            await StateAsync(report.Key, null, clusters, key => KeyChecks.Report(key, report), cancellationToken).ConfigureAwait(false)
        );
    }

    /// <summary>Verifies the grid's report of a shared key, but for its history and the state of each share.</summary>
    /// <param name="report">The report. If it was found by name, call <see cref="CheckName"/> too.</param>
    /// <param name="cluster">The cluster that the user named; null if none.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<StatedKey>> VerifyKeyAsync(SharedKeyStatus report, ClusterId? cluster, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(report);
        IReadOnlyList<ClusterId> clusters = cluster is { } named ? [named, .. report.Clusters] : report.Clusters;
        return KeyOf(
            await StateAsync(report.Key, null, clusters, key => KeyChecks.Report(key, report), cancellationToken).ConfigureAwait(false)
        );
    }

    /// <summary>Verifies that these clusters hold a key under this policy.</summary>
    /// <param name="key">The hash of its creation record.</param>
    /// <param name="clusters">All clusters that hold it. The one that the user named comes first.</param>
    /// <param name="policy">The policy that is said to be in force. It has the key's name.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<StatedKey>> VerifyPolicyAsync(
        Hash256 key,
        IReadOnlyList<ClusterId> clusters,
        KeyPolicy policy,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(clusters);
        ArgumentNullException.ThrowIfNull(policy);
        return KeyOf(await StateAsync(key, null, clusters, Check, cancellationToken).ConfigureAwait(false));

        Refusal? Check(StatedKey stated) =>
            KeyChecks.InUse(stated, policy.Hash())
            ?? KeyChecks.Differs(stated, ("clusters", clusters.ToHashSet().SetEquals(stated.Clusters)));
    }

    /// <summary>The extended public key at a path, as a member signs it.</summary>
    /// <param name="key">The hash of the key's creation record.</param>
    /// <param name="clusters">Clusters that hold it. The one that the user named comes first.</param>
    /// <param name="path">A path that the key's policy leads to; else <c>policy.path</c>.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<ExtendedPublicKey>> GetExtendedKeyAsync(
        Hash256 key,
        IReadOnlyList<ClusterId> clusters,
        DerivationPath path,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(clusters);
        ArgumentNullException.ThrowIfNull(path);
        return await ExtendedKeyAsync(key, path, clusters, KeyChecks.NotDeleted, cancellationToken).ConfigureAwait(false);
    }

    private static Outcome<StatedKey> KeyOf(Outcome<StateStatement> stated) => stated.Then<StatedKey>(state => state.Key!);

    // No single member has a dealt or shared key, so none is believed about its addresses: they must follow from the creation record.
    private async Task<Outcome<ExtendedPublicKey>> ExtendedKeyAsync(
        Hash256 hash,
        DerivationPath path,
        IReadOnlyList<ClusterId> clusters,
        Func<StatedKey, Refusal?> check,
        CancellationToken cancellationToken
    )
    {
        if (!(await StateAsync(hash, path, clusters, check, cancellationToken).ConfigureAwait(false)).Is(out var state, out var refusal))
            return refusal;
        var (birth, account) = (state.Key!.Birth, state.Account!);
        if (birth.Kind.Custody() == KeyCustody.Copied)
            return account;

        var ofRoot =
            path.Depth == 0
                ? state
                : await StateAsync(hash, DerivationPath.Master, clusters, check, cancellationToken).ConfigureAwait(false);
        if (!ofRoot.Is(out var root, out refusal))
            return refusal;
        return KeyChecks.Descends(account, path, root.Account!, birth)
            ? account
            : Unverified.Because(
                $"the public key that node {state.Node} states for '{birth.KeyId}' doesn't follow from its creation record"
            );
    }

    private async Task<Outcome<StateStatement>> StateAsync(
        Hash256 hash,
        DerivationPath? path,
        IReadOnlyList<ClusterId> clusters,
        Func<StatedKey, Refusal?> check,
        CancellationToken cancellationToken
    )
    {
        if (clusters.Count == 0)
            return Unverified.Because($"the grid names no cluster that holds the key {hash}");
        var question = new Question(Pins.Current, hash, path);
        if (question.Pins.HasSeveralSites)
            return await AmongSitesAsync(question, clusters, check, cancellationToken).ConfigureAwait(false);
        var stated = await OneMemberAsync(question, clusters, check, cancellationToken).ConfigureAwait(false);
        return await AtOneSiteAsync(stated, question, clusters, check, cancellationToken).ConfigureAwait(false);
    }

    // A key of several clusters must stay usable while the first is down. Another one speaks for it only under the same administrators.
    private async Task<Outcome<StateStatement>> OneMemberAsync(
        Question question,
        IReadOnlyList<ClusterId> clusters,
        Func<StatedKey, Refusal?> check,
        CancellationToken cancellationToken
    )
    {
        var (hash, path, home) = (question.Key!.Value, question.Path, clusters[0]);
        Refusal? first = null;
        foreach (var cluster in clusters.Distinct())
        {
            var answer = await _members.AnyAsync(cluster, question, member => Check(member.State), cancellationToken).ConfigureAwait(false);
            if (answer.Is(out var found, out var refusal))
                return found.State;

            if (MemberQueries.IsFinal(refusal))
                return refusal;
            first ??= refusal;
        }

        return first!;

        Refusal? Check(StateStatement state)
        {
            if (state.Key is not { Standing: KeyStanding.Held or KeyStanding.Deleted } key || (path is not null && state.Account is null))
                return Unverified.Because($"node {state.Node} doesn't hold the key {hash}");
            return state.Node.Cluster == home || (state.Admins == question.Pins.AdminsOf(home) && IsJoint(key))
                ? KeyChecks.AgainstPin(key, question.Pins.For(home).Find(hash), state.Node) ?? check(key)
                : Unverified.Because($"node {state.Node} doesn't speak for cluster {home}");
        }

        bool IsJoint(StatedKey key) =>
            key.Birth.Kind.Custody() != KeyCustody.Copied && (key.Standing == KeyStanding.Deleted || key.Clusters.Contains(home));
    }
}

namespace VaultGrid.Client;

// Keys, addresses and accounts: the statement of one member is enough.
public sealed partial class GridVerifier
{
    /// <summary>Checks that the pins have no other key in use under a name. It asks nobody.</summary>
    /// <param name="name">The name that the user gave.</param>
    /// <param name="key">The hash of the birth record that the grid answered.</param>
    /// <param name="custody">The only custody that the name can mean; null for any.</param>
    public Outcome<Done> CheckName(KeyReference.Named name, Hash256 key, KeyCustody? custody)
    {
        ArgumentNullException.ThrowIfNull(name);
        return KeyChecks.Name(name, key, custody, Pins.Current) is { } other ? other : default(Done);
    }

    /// <summary>Verifies the grid's report of a key, but for its holders, its time of birth and its count of signatures.</summary>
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
    /// <param name="key">The hash of its birth record.</param>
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
    /// <param name="key">The hash of the key's birth record.</param>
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
        var stated = await StateAsync(key, path, clusters, KeyChecks.NotDeleted, cancellationToken).ConfigureAwait(false);
        return stated.Then<ExtendedPublicKey>(state => state.Account!);
    }

    /// <summary>
    /// Verifies that a wallet account's address is that of its key at its path, and the one that the account had before. Of a user's own
    /// key no enclave knows: only the second is checked.
    /// </summary>
    /// <param name="name">The account's name that was asked for.</param>
    /// <param name="account">The grid's answer.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<WalletAccountStatus>> VerifyAccountAsync(
        string name,
        WalletAccountStatus account,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(account);
        var seen = new AccountPin(account.Name, account.Chain, account.Address);
        if (account.Name != name)
            return Unverified.Because($"the grid answered for another account than '{name}'");
        if (Pins.Current.Accounts.FirstOrDefault(pin => pin.Name == name) is { } pinned && pinned != seen)
            return Unverified.Because($"the grid shows another address for '{name}' than the pinned {pinned.Address} on {pinned.Chain}");
        if (
            account is not { Key: null, KeyId: null }
            && await CheckAddressAsync(account, cancellationToken).ConfigureAwait(false) is { } refusal
        )
            return refusal;
        Pins.Update(pins => pins.With(seen));
        return account;
    }

    private static Outcome<StatedKey> KeyOf(Outcome<StateStatement> stated) => stated.Then<StatedKey>(state => state.Key!);

    private async Task<Refusal?> CheckAddressAsync(WalletAccountStatus account, CancellationToken cancellationToken)
    {
        if (
            account is not { Key: { } hash, KeyId: { } name, Clusters: [var cluster, ..] }
            || !DerivationPath.Parse(account.Path).Is(out var path, out _)
        )
            return Unverified.Because($"the account '{account.Name}' names no key, cluster or path");
        if (CheckName(new KeyReference.Named(name, cluster), hash, null).Refusal is { } other)
            return other;
        var stated = await StateAsync(hash, path, account.Clusters, Check, cancellationToken).ConfigureAwait(false);
        if (!stated.Is(out var state, out var refusal))
            return refusal;
        return account.HasAddressOf(path, state.Account!)
            ? null
            : Unverified.Because($"the address that the grid shows for '{account.Name}' is not that of '{name}' at {path}");

        Refusal? Check(StatedKey key) => KeyChecks.NotDeleted(key) ?? KeyChecks.Differs(key, ("name", key.Birth.KeyId == name));
    }

    // A key of several clusters must stay usable while the first is down. Another one speaks for it only under the same administrators.
    private async Task<Outcome<StateStatement>> StateAsync(
        Hash256 hash,
        DerivationPath? path,
        IReadOnlyList<ClusterId> clusters,
        Func<StatedKey, Refusal?> check,
        CancellationToken cancellationToken
    )
    {
        if (clusters is not [var home, ..])
            return Unverified.Because($"the grid names no cluster that holds the key {hash}");
        var question = new Question(Pins.Current, hash, path);
        Refusal? first = null;
        foreach (var cluster in clusters.Distinct())
        {
            var answer = await _members.AnyAsync(cluster, question, member => Check(member.State), cancellationToken).ConfigureAwait(false);
            if (answer.Is(out var found, out var refusal))
            {
                Pins.Update(pins => pins.With(pins.For(home).Advance(found.State.Key!)));
                return found.State;
            }

            if (MemberQueries.IsFinal(refusal))
                return refusal;
            first ??= refusal;
        }

        return first!;

        Refusal? Check(StateStatement state)
        {
            if (state.Key is not { Standing: KeyStanding.Held or KeyStanding.Deleted } key || (path is not null && state.Account is null))
                return Unverified.Because($"node {state.Node} doesn't hold the key {hash}");
            var speaksForHome =
                state.Node.Cluster == home
                || (state.Admins == question.Pins.AdminsOf(home) && (key.Standing == KeyStanding.Deleted || key.Clusters.Contains(home)));
            return speaksForHome
                ? KeyChecks.AgainstPin(key, question.Pins.For(home).Find(hash), state.Node) ?? check(key)
                : Unverified.Because($"node {state.Node} doesn't speak for cluster {home}");
        }
    }
}

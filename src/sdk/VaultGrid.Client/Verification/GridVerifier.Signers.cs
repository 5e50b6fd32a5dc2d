namespace VaultGrid.Client;

// The key behind a signature. A refusal is the grid's word, so only what a member signs may leave the signer unverified.
public sealed partial class GridVerifier
{
    internal async Task<Outcome<ExpectedSigner>> FindSignerAsync(
        Hash256 key,
        IReadOnlyList<ClusterId> clusters,
        DerivationPath account,
        CancellationToken cancellationToken
    )
    {
        if (!Pins.Current.HasSeveralSites && clusters is [var home, ..])
        {
            if ((await PinnedAccountAsync(key, home, account, cancellationToken).ConfigureAwait(false)).Is(out var pinned, out var none))
                return ExpectedSigner.Below(pinned, account);
            if (none.Code == RefusalCode.ChannelWaiting && PinSet.DemandOf(Pins.Current.Tee).IsEmpty)
                return none;
        }

        if ((await GetExtendedKeyAsync(key, clusters, account, cancellationToken).ConfigureAwait(false)).Is(out var found, out var refusal))
            return ExpectedSigner.Below(found, account);
        if (refusal.Code == RefusalCode.GridUnavailable)
            return refusal;

        // Each run asks under a new nonce, so repeating it, as this refusal advises, would never end.
        if (refusal.Code == RefusalCode.ChannelWaiting)
            return Unverified.Because("only a fresh statement can name the signer, and none crosses an air gap: see docs/more/air-gaps.md");
        if (!KeyOf(await StateAsync(key, null, clusters, _ => null, cancellationToken).ConfigureAwait(false)).Is(out var stated, out _))
            return refusal.Code == RefusalCode.GridUnverified
                ? await UnknownKeyAsync(key, clusters, cancellationToken).ConfigureAwait(false) ?? refusal
                : refusal;

        var name = stated.Birth.KeyId;
        if (stated.Standing == KeyStanding.Deleted)
            return ExpectedSigner.Unknown($"'{name}' was deleted");
        if (refusal.Code != RefusalCode.PolicyPath)
            return refusal;
        var report = await _grid.GetKeyAsync(clusters[0], name, cancellationToken).ConfigureAwait(false);
        return
            report.Then(told => KeyPolicy.Parse(told.PolicyDocument.Span)).Is(out var policy, out _)
            && policy.Hash() == stated.Policy
            && !policy.Paths.Any(pattern => pattern.AllowsAbove(account))
            ? ExpectedSigner.Unknown($"the policy of '{name}' no longer leads to {account}")
            : Unverified.Because($"the grid withholds the public key of '{name}' at {account}");
    }

    internal async Task<Outcome<ExpectedSigner>> FindAuditSignerAsync(ClusterId cluster, KeyId name, CancellationToken cancellationToken)
    {
        if (!(await _grid.GetKeyAsync(cluster, name, cancellationToken).ConfigureAwait(false)).Is(out var report, out var refusal))
            return refusal;
        if (!(await VerifyKeyAsync(cluster, name, report, cancellationToken).ConfigureAwait(false)).Is(out var key, out refusal))
            return refusal;
        var root = await GetExtendedKeyAsync(report.Key, [cluster, .. key.Clusters], DerivationPath.Master, cancellationToken)
            .ConfigureAwait(false);

        // The one exception: audits must go on while lists are overdue, when members state no public key. Their signatures move nothing.
        return root.Refusal?.Code == RefusalCode.RevocationsOverdue
            ? ExpectedSigner.Unknown("the grid says that a revocation list is overdue")
            : root.Then<ExpectedSigner>(found => ExpectedSigner.Below(found, DerivationPath.Master));
    }

    // Nothing is executed without the signer, so the enclave's own refusal of an unknown key is never heard.
    private async Task<Refusal?> UnknownKeyAsync(Hash256 key, IReadOnlyList<ClusterId> clusters, CancellationToken cancellationToken)
    {
        if (clusters is not [var home, ..])
            return null;
        var unknown = new Refusal(RefusalCode.KeyUnknown, $"no member of cluster {home} that answers has the key {key}");
        var held = await _members.AnyAsync(home, new Question(Pins.Current, key), Check, cancellationToken).ConfigureAwait(false);
        return held.Refusal == unknown ? unknown : null;

        Refusal? Check(MemberStatement member) => member.State.Key is null ? unknown : null;
    }

    // A key's public side never changes, so an old statement of it is as good as a fresh one.
    private async Task<Outcome<ExtendedPublicKey>> PinnedAccountAsync(
        Hash256 key,
        ClusterId home,
        DerivationPath account,
        CancellationToken cancellationToken
    )
    {
        var question = new Question(Pins.Current, key, account);
        var stated = await _members.AnyPinnedAsync(home, question, Check, cancellationToken).ConfigureAwait(false);
        return stated.Then<ExtendedPublicKey>(state => state.Account!);

        Refusal? Check(StateStatement state) =>
            state is { Key: { Standing: KeyStanding.Held, Birth: var birth }, Account: { } found }
            && (birth.Kind.Custody() == KeyCustody.Copied || KeyChecks.Descends(found, account, found, birth))
                ? null
                : Unverified.Because($"node {state.Node} states no public key that belongs to {key}");
    }
}

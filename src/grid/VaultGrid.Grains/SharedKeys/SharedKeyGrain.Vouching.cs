using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <content>
/// Keeps a voucher for the policy in force. With it, new and returning holders need no changes that the evidence dropped, and after a
/// restore no voters, witnesses or CAs that are gone.
/// </content>
internal sealed partial class SharedKeyGrain
{
    // The policy and version of the last voucher that holders have verified for this activation.
    private (Hash256 Policy, uint Version) _confirmed;

    public async Task<bool> BringPolicyAsync(NodeId node, CancellationToken cancellationToken)
    {
        if (!(await FindInUseAsync(cancellationToken)).Is(out var key, out _))
            return false;
        _ = await CatchUpAsync(key, cancellationToken);
        await RenewVoucherAsync(cancellationToken);
        return await OfferVersionsAsync(Known().Value, node, null, cancellationToken) is null;
    }

    // Collected ahead of need, because those who can vouch may be gone when a holder returns.
    private async Task RenewVoucherAsync(CancellationToken cancellationToken)
    {
        if (!InUse().Is(out var key, out _) || !(key.HasDroppedChanges || key.WasRestored) || HasVoucher(key))
            return;
        var renewed = await CollectVoucherAsync(key.Version, key.PolicyHash, null, cancellationToken);
        if (!await CountsAsync(renewed, cancellationToken))
            return;

        // The policy may have changed meanwhile, and have its own voucher.
        await kept.WriteAsync(
            state =>
                KnownKey.Of(state, this.GetPrimaryKeyString()).Is(out var now, out _) && now.Policy.Number == key.Policy.Number
                    ? state with
                    {
                        Evidence = EnclaveDocuments.Of(PolicyHistory.Trim(now.Evidence), renewed),
                    }
                    : state,
            cancellationToken
        );
        _confirmed = (renewed.Policy, renewed.Version.Number);
    }

    private static int ProofsIn(PolicyVoucher voucher) => voucher.Proofs.Count(proof => !proof.IsEmpty);

    private static bool OutnumbersLies(PolicyVoucher voucher) => ProofsIn(voucher) > 2 * voucher.Version.Faulty;

    private bool HasVoucher(KnownKey key) =>
        key.Voucher is { } voucher
        && voucher.Policy == key.PolicyHash
        && (!key.WasRestored || voucher.Version.Number == key.Version.Number)
        && (OutnumbersLies(voucher) || _confirmed == (voucher.Policy, voucher.Version.Number));

    // Only enclaves can tell which proofs are good. Of more than f who accept them, one is honest.
    private async Task<bool> CountsAsync(PolicyVoucher voucher, CancellationToken cancellationToken) =>
        OutnumbersLies(voucher)
        || (
            ProofsIn(voucher) > voucher.Version.Faulty
            && ProofsIn(await CollectVoucherAsync(voucher.Version, voucher.Policy, voucher, cancellationToken)) > voucher.Version.Faulty
        );

    private async Task<PolicyVoucher> CollectVoucherAsync(
        KeyVersion version,
        Hash256 policy,
        PolicyVoucher? gathered,
        CancellationToken cancellationToken
    )
    {
        var call = new VouchCall(version.Key, version.Hash(), policy) { Gathered = gathered };
        var answers = await desk.AwaitMostAsync(
            [.. version.Holders.Select(holder => desk.AskAsync(GrainFactory, holder.Node, call, cancellationToken))],
            version.Faulty
        );
        return new PolicyVoucher(version, policy, [.. answers.Select(answer => answer.Is(out var proof, out _) ? proof : default)]);
    }
}

using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <content>
/// Keeps a voucher for the policy in force. With it, new and returning holders need no handovers that the evidence dropped, and after a
/// restore no voters, witnesses or CAs that are gone.
/// </content>
internal sealed partial class SharedKeyGrain
{
    // Collected ahead of need, because those who can vouch may be gone when a holder returns. Of all holders, because only enclaves can
    // tell which proofs are good.
    private async Task RenewVoucherAsync(CancellationToken cancellationToken)
    {
        if (!InUse().Is(out var key, out _) || (key.Evidence.IsWhole() && !key.WasRestored))
            return;
        var policy = key.PolicyHash;
        bool IsCurrent(PolicyVoucher voucher) =>
            voucher.Policy == policy && (!key.WasRestored || voucher.Version.Number == key.Version.Number);
        int Given(PolicyVoucher? voucher) => voucher is not null && IsCurrent(voucher) ? ProofsIn(voucher) : 0;
        if (Given(key.Voucher) >= key.Nodes.Count)
            return;

        var renewed = await CollectVoucherAsync(key.Version, policy, cancellationToken);
        if (Given(renewed) <= Math.Max(key.Version.Faulty, Given(key.Voucher)))
            return;

        // The policy may have changed meanwhile, and have its own voucher.
        await kept.WriteAsync(
            state =>
                KnownKey.Of(state, this.GetPrimaryKeyString()).Is(out var now, out _) && now.Policy.Number == key.Policy.Number
                    ? state with
                    {
                        Evidence = EnclaveDocuments.Of(now.Evidence, renewed),
                    }
                    : state,
            cancellationToken
        );
    }

    private static int ProofsIn(PolicyVoucher voucher) => voucher.Proofs.Count(proof => !proof.IsEmpty);

    private async Task<PolicyVoucher> CollectVoucherAsync(KeyVersion version, Hash256 policy, CancellationToken cancellationToken)
    {
        var call = new VouchCall(version.Key, version.Hash(), policy);
        var answers = await desk.AwaitMostAsync(
            [.. version.Holders.Select(holder => desk.AskAsync(GrainFactory, holder.Node, call, cancellationToken))],
            version.Faulty
        );
        return new PolicyVoucher(version, policy, [.. answers.Select(answer => answer.Is(out var proof, out _) ? proof : default)]);
    }
}

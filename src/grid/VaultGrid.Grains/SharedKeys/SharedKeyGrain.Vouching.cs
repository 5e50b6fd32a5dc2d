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
        int Given(PolicyVoucher? voucher) => voucher is not null && IsCurrent(voucher) ? voucher.Proofs.Count(proof => !proof.IsEmpty) : 0;
        if (Given(key.Voucher) >= key.Nodes.Count)
            return;

        var call = new VouchCall(key.Version.Key, key.Version.Hash(), policy);
        var answers = await desk.AwaitMostAsync(
            [.. key.Nodes.Select(node => desk.AskAsync(GrainFactory, node, call, cancellationToken))],
            key.Version.Faulty
        );
        var renewed = new PolicyVoucher(
            key.Version,
            policy,
            [.. answers.Select(answer => answer.Is(out var proof, out _) ? proof : default)]
        );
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
}

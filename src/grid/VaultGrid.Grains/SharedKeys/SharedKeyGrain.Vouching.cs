using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <content>Keeps a voucher for the policy in force: with it, new and returning holders need no handovers that the evidence
/// dropped.</content>
internal sealed partial class SharedKeyGrain
{
    // Collected ahead of need, because those who can vouch may be gone when a holder returns. Of all holders, because only enclaves can
    // tell which proofs are good.
    private async Task RenewVoucherAsync(CancellationToken cancellationToken)
    {
        if (!InUse().Is(out var key, out _) || key.Policy.Number == (ulong)key.Evidence.Changes.Count + 1)
            return;
        var policy = key.Policy.Hash();
        int Given(PolicyVoucher? voucher) => voucher?.Policy == policy ? voucher.Proofs.Count(proof => !proof.IsEmpty) : 0;
        if (Given(key.Voucher) >= key.Nodes.Count)
            return;

        var call = new VouchCall(key.Version.Key, key.Version.Hash(), policy);
        var answers = await Task.WhenAll(key.Nodes.Select(node => desk.AskAsync(GrainFactory, node, call, cancellationToken)));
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

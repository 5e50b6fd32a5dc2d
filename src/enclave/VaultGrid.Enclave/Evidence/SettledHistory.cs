namespace VaultGrid.Enclave;

/// <summary>
/// Takes a shared key's history up to a policy that is known to have been in force: an approved restore names it, or f + 1 shares vouch
/// for it. That stands for the witnesses, whose CAs and clusters may be gone. No verdict here depends on a CA or a clock.
/// </summary>
internal sealed class SettledHistory(CertificateCache certificates)
{
    /// <summary>The history of an approved restore, without the changes before its last gap.</summary>
    public static Outcome<SharedHistory> Linked(KeyEvidence settled) =>
        PolicyChain.Of(settled).Then(_ => SharedEvidenceCheck.Accepted(settled with { Changes = SinceLastGap(settled.Changes) }, null));

    /// <summary>The evidence up to a voucher's policy; null where the voucher doesn't count, or the evidence doesn't lead there.</summary>
    public KeyEvidence? Vouched(KeyEvidence evidence, PolicyVoucher voucher, BirthRecord birth) =>
        VoucherCheck.Verify(voucher, birth).Refusal is null ? UpTo(evidence, birth.Hash(), voucher.Policy) : null;

    /// <summary>The evidence of a key up to a policy; null where it doesn't lead there.</summary>
    public KeyEvidence? UpTo(KeyEvidence evidence, Hash256 key, Hash256 policy) =>
        evidence.UpTo(policy) is { } start && start.Fits(key, policy, certificates) ? start : null;

    /// <summary>The history for an enclave without one to build on; null where the evidence shows none.</summary>
    public SharedHistory? Begin(KeyEvidence settled)
    {
        // Nothing shows that the changes before a gap happened, but the last policy names its predecessor.
        if (!PolicyLine.IsUnbroken(settled, certificates))
        {
            if (settled.Changes is not [.., var before, var last] || !VoucherCheck.Precedes(before, last))
                return null;
            settled = settled with { Changes = [before, last] };
        }

        return SharedEvidenceCheck.Accepted(settled, null).Is(out var history, out _) ? history : null;
    }

    /// <summary>A known key's own history, led on to the settled policy; null unless its own quorum approved the way there.</summary>
    public SharedHistory? Continue(VaultKey key, KeyEvidence settled)
    {
        var (own, evidence) = (key.Policies, key.Evidence.WithLater(SinceLastGap(settled.Changes)));
        return
            evidence.PolicyHash == settled.PolicyHash
            && PolicyLine.MayLeadOn(key.Evidence.WithLater(settled.Changes), own.CurrentHash, certificates)
            && PolicyChain.Of(evidence).Is(out var policies, out _)
            ? new SharedHistory(evidence, key.Birth, policies.WithDropped(own.Dropped))
            : null;
    }

    // Each of these is named by the next, and so was in force if the last was. Anybody can make up earlier ones.
    private static ApprovedRecord[] SinceLastGap(IReadOnlyList<ApprovedRecord> changes)
    {
        var first = changes.Count - 1;
        while (first > 0 && VoucherCheck.Precedes(changes[first - 1], changes[first]))
            first--;
        return [.. changes.Skip(first)];
    }
}

using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>Verifies a <see cref="PolicyVoucher"/>. The verdict depends on no certificate and no clock, so it never changes.</summary>
internal static class VoucherCheck
{
    /// <summary>
    /// The changes from the one before the vouched policy on. Earlier ones are left out: nothing shows that they happened.
    /// </summary>
    /// <returns>At least two changes; <c>session.mismatch</c>.</returns>
    public static Outcome<ApprovedRecord[]> Vouched(PolicyVoucher voucher, IReadOnlyList<ApprovedRecord> changes, BirthRecord birth)
    {
        if (!Verify(voucher, birth).Is(out _, out var refusal))
            return refusal;

        var vouched = changes.TakeWhile(change => Documents.PolicyHash(change.Document.Span) != voucher.Policy).Count();
        if (vouched == 0 || vouched == changes.Count || !Precedes(changes[vouched - 1], changes[vouched]))
            return Mismatch(birth, "the evidence lacks that policy, or the one before it");
        return changes.Skip(vouched - 1).ToArray();
    }

    /// <summary>Checks that f + 1 shares of this key made the proofs; <c>session.mismatch</c>.</summary>
    public static Outcome<Done> Verify(PolicyVoucher voucher, BirthRecord birth)
    {
        if (!SharedEvidenceCheck.Public(voucher.Version, birth).Is(out var key, out var refusal))
            return refusal;
        var valid = ShareProof.Count(key, PolicyVoucher.Statement(voucher.Version.Hash(), voucher.Policy), voucher.Proofs);
        return valid > key.Parameters.Faulty
            ? default(Done)
            : Mismatch(birth, $"{valid} holders vouch for it, and {key.Parameters.Faulty + 1} must");
    }

    /// <summary>True for consecutive changes. The first policy is none: a chain that had it twice couldn't be read again.</summary>
    public static bool Precedes(ApprovedRecord before, ApprovedRecord change) =>
        KeyPolicy.Parse(before.Document.Span).Is(out var earlier, out _)
        && earlier.Number > 1
        && KeyPolicy.Parse(change.Document.Span).Then(policy => policy.CheckFollows(earlier)).Refusal is null;

    private static Refusal Mismatch(BirthRecord birth, string why) =>
        new(RefusalCode.SessionMismatch, $"the voucher for a policy of '{birth.KeyId}' does not count: {why}");
}

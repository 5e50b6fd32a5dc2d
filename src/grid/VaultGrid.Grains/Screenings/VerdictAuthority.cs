using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Screenings;

/// <summary>Who may give which verdict on a case, by the policy in force. Pure.</summary>
internal static class VerdictAuthority
{
    /// <summary>True for an administrator's release or block of a deposit.</summary>
    public static bool IsOfAdmin(ScreeningCase found, GivenVerdict verdict, RoleCertificate signer) =>
        found.Deposit is not null && (verdict.Clears || verdict.Measure == DepositMeasure.Block) && signer.Role == CertificateRole.Admin;

    /// <summary>Verifies the signature, and answers the verdict with who gave it. The caller checks the certificate's chain.</summary>
    public static Outcome<GivenVerdict> Check(ScreeningCase found, GivenVerdict verdict, RoleCertificate signer, KeyPolicy policy)
    {
        verdict = verdict with { By = signer.Identity.Uri["vaultgrid://".Length..], IsReview = VerdictCheck.IsReviewer(policy, signer) };
        if (verdict.IsReview && string.IsNullOrWhiteSpace(verdict.Reason))
            return new Refusal(RefusalCode.ApprovalMalformed, "a reviewer gives a reason for each decision");
        if (verdict.Measure != DepositMeasure.None && !verdict.IsReview && !IsOfAdmin(found, verdict, signer))
            return new Refusal(
                RefusalCode.ApprovalStranger,
                $"only a reviewer of '{policy.KeyId}' freezes a deposit, and only they or an administrator block one"
            );
        if (verdict.Measure != DepositMeasure.None && (found.Deposit is null || verdict.Clears))
            return new Refusal(RefusalCode.ApprovalMalformed, "only a deposit is blocked or frozen, by a verdict that doesn't clear it");

        var statement = verdict.StatementOn(found.Screening.Id);
        if (IsOfAdmin(found, verdict, signer))
            return VerdictCheck.OfAdmin(policy, signer, statement, verdict.Signature.Span).Then<GivenVerdict>(_ => verdict);
        if (!VerdictCheck.SpeaksFor(policy, signer, statement, verdict.Signature.Span).Is(out var names, out var refusal))
            return refusal;
        return names.Any(IsAsked)
            ? verdict
            : new Refusal(RefusalCode.ApprovalStranger, $"'{signer.Identity.Name}' is not asked for this verdict");

        // Held deposits outlast a policy, so the one in force says who screens them.
        bool IsAsked(string name) =>
            found.Deposit is null ? found.Screening.Screeners.Contains(name) : name == policy.Rules!.DepositScreener;
    }
}

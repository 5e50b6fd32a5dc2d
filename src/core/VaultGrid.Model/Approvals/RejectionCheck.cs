using System.Collections.Immutable;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>Decides whose rejections of a request count, and whether they are enough to close it.</summary>
/// <param name="request">What is rejected.</param>
/// <param name="policy">The policy that the request names.</param>
/// <param name="certificates">Parsed certificates.</param>
/// <param name="verify">Says whether an administrator's certificate counts now.</param>
public sealed class RejectionCheck(
    RequestDocument request,
    KeyPolicy policy,
    CertificateCache certificates,
    Func<RoleCertificate, Outcome<RoleCertificate>> verify
)
{
    /// <summary>
    /// How many administrators it takes: one for a signature, and for anything else so many that no quorum remains. Otherwise an
    /// administrator could veto their own removal.
    /// </summary>
    public int Needed => request.Request is SignRequest ? 1 : policy.Admins.Length - policy.Quorum + 1;

    /// <summary>Checks one rejection: reason, certificate, listing in the policy, signature.</summary>
    /// <returns>Who rejected, with the key that they used.</returns>
    public Outcome<PolicyAdmin> CheckOne(Rejection rejection)
    {
        ArgumentNullException.ThrowIfNull(rejection);
        if (Rejection.CheckReason(rejection.Reason).Refusal is { } unfit)
            return unfit;
        if (!certificates.Parse(rejection.Certificate.Span).Then(verify).Is(out var certificate, out var refusal))
            return refusal;

        var admin = PolicyAdmin.Of(certificate);
        var statement = RejectionStatement.For(request.Hash, rejection.Reason);
        if (policy.Admins.Contains(admin))
            return AdminSignature.Verifies(policy, certificate, statement, rejection.Signature.Span)
                ? admin
                : Invalid(admin, "it is not over this request and this reason");

        // A passkey rejects what it could approve. It needs no own key beside it: a rejection signs nothing.
        if (request.Request is not SignRequest || policy.Passkeys?.Find(admin) is not { } passkey)
            return new Refusal(
                RefusalCode.ApprovalStranger,
                $"{admin.Identity} with this key is not among those who decide on '{request.Request.Action}' for '{policy.KeyId}'"
            );
        var fault = PasskeyAssertion.Fault(
            rejection.Signature.Span,
            statement,
            passkey.Origin,
            certificate.Key,
            policy.Passkeys.IsDeviceBound
        );
        return fault is null ? admin : Invalid(admin, fault);
    }

    /// <summary>Checks that all rejections count, and that they are of <see cref="Needed"/> distinct administrators.</summary>
    /// <returns>Who rejected.</returns>
    public Outcome<ImmutableArray<PolicyAdmin>> Check(IReadOnlyList<Rejection> rejections)
    {
        ArgumentNullException.ThrowIfNull(rejections);
        var counted = ImmutableArray.CreateBuilder<PolicyAdmin>();
        foreach (var rejection in rejections)
        {
            if (!CheckOne(rejection).Is(out var admin, out var refusal))
                return refusal;
            if (counted.Any(other => other.Identity == admin.Identity))
                return new Refusal(RefusalCode.ApprovalDuplicate, $"{admin.Identity} rejected twice; each administrator counts once");
            counted.Add(admin);
        }

        return counted.Count >= Needed
            ? counted.ToImmutable()
            : new Refusal(RefusalCode.ApprovalQuorum, $"rejecting this request takes {Needed} administrators; {counted.Count} did");
    }

    private static Refusal Invalid(PolicyAdmin admin, string why) =>
        new(RefusalCode.ApprovalInvalid, $"the rejection by {admin.Identity} does not count: {why}");
}

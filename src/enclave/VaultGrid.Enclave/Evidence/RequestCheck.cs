using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>
/// Whether a request that arrives now is approved: the checks that all actions have in common, in their order (Enclave/SPEC.md,
/// "Approvals").
/// </summary>
internal sealed class RequestCheck(EnclaveClock clock, CertificateGate certificates)
{
    /// <summary>
    /// Time; the policy it names is in force; the revocation list it names is known; the quorum approved. Not for signatures under rules:
    /// see <see cref="Approvers"/>.
    /// </summary>
    public Outcome<Done> Approved(
        RequestDocument document,
        IReadOnlyList<Approval> approvals,
        PolicyChain policies,
        VaultState state,
        StatementVerifier? signatures = null
    )
    {
        if (!InForce(document, policies, state).Is(out var policy, out var refusal))
            return refusal;
        if (document.Request is SignRequest && policy.Rules is not null)
            return new Refusal(RefusalCode.PolicyRules, $"'{policy.KeyId}' signs under rules, which can't be asked here");
        return ApprovalCheck.Check(document, approvals, policy, certificates.Cache, Administrator(state), signatures).Is(out _, out refusal)
            ? default(Done)
            : refusal;
    }

    /// <summary>The same with those who approved in place of the quorum: the policy's rules say how many it takes.</summary>
    public Outcome<ImmutableArray<PolicyAdmin>> Approvers(
        RequestDocument document,
        IReadOnlyList<Approval> approvals,
        PolicyChain policies,
        VaultState state,
        StatementVerifier? signatures = null
    ) =>
        InForce(document, policies, state)
            .Then(policy => ApprovalCheck.Count(document, approvals, policy, certificates.Cache, Administrator(state), signatures));

    /// <summary>
    /// The quorum alone, whenever it was that the request took effect elsewhere: under a policy that is, or was, in force here.
    /// </summary>
    public Outcome<Done> Quorum(RequestDocument document, IReadOnlyList<Approval> approvals, PolicyChain policies, VaultState state)
    {
        if (!policies.InForceAt(document.Request.Policy, DateTimeOffset.MinValue).Is(out var policy, out var refusal))
            return refusal;
        return ApprovalCheck.Check(document, approvals, policy, certificates.Cache, Administrator(state)).Is(out _, out refusal)
            ? default(Done)
            : refusal;
    }

    private Func<RoleCertificate, Outcome<RoleCertificate>> Administrator(VaultState state) =>
        certificate => certificates.Now(certificate, CertificateRole.Admin, state.Authorities!);

    private Outcome<KeyPolicy> InForce(RequestDocument document, PolicyChain policies, VaultState state)
    {
        if (!document.CheckPurpose().Is(out _, out var refusal))
            return refusal;
        if (!document.CheckTime(clock.Now).Is(out _, out refusal))
            return refusal;
        if (!policies.InForce(document.Request.Policy).Is(out var policy, out refusal))
            return refusal;
        return Revocations(document.Request, state).Is(out _, out refusal) ? policy : refusal;
    }

    private Outcome<Done> Revocations(Request request, VaultState state)
    {
        if (state.Authorities!.ListNumber(CertificateRole.AdminCa, null, clock.Now) is not { } known)
            return new Refusal(RefusalCode.RevocationsMissing, "this enclave has no revocation list of the Admin CA");
        return request.Revocations <= known
            ? default(Done)
            : new Refusal(
                RefusalCode.StateStale,
                $"the request knows list {request.Revocations} of the Admin CA, this enclave list {known}; it must be synchronised"
            );
    }
}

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
        return CheckQuorum(document, approvals, policy, state, signatures);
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
    public Outcome<Done> Quorum(RequestDocument document, IReadOnlyList<Approval> approvals, PolicyChain policies, VaultState state) =>
        policies
            .InForceAt(document.Request.PolicyAt(state), DateTimeOffset.MinValue)
            .Then(policy => CheckQuorum(document, approvals, policy, state));

    /// <summary>The approvals that this enclave checks, and so the ones that its audit log names.</summary>
    public IReadOnlyList<Approval> Own(RequestDocument document, IReadOnlyList<Approval> approvals, VaultState state) =>
        document.Request.Policies is null ? approvals
        : state.Admins?.Find(document.Request.PolicyAt(state)) is { } policy
            ? SiteApprovals.Own(document.Request, approvals, policy, certificates.Cache)
        : [];

    private Outcome<Done> CheckQuorum(
        RequestDocument document,
        IReadOnlyList<Approval> approvals,
        KeyPolicy policy,
        VaultState state,
        StatementVerifier? signatures = null
    )
    {
        var own = SiteApprovals.Own(document.Request, approvals, policy, certificates.Cache);
        return ApprovalCheck
            .Check(document, own, policy, certificates.Cache, Administrator(state), signatures)
            .Then<Done>(_ => default(Done));
    }

    private Func<RoleCertificate, Outcome<RoleCertificate>> Administrator(VaultState state) =>
        certificate => certificates.Now(certificate, CertificateRole.Admin, state.Authorities!);

    private Outcome<KeyPolicy> InForce(RequestDocument document, PolicyChain policies, VaultState state)
    {
        if (!document.CheckPurpose().Is(out _, out var refusal))
            return refusal;
        if (!document.CheckTime(clock.Now).Is(out _, out refusal))
            return refusal;

        // For a signature this is asked once the transaction is read: see ApprovedRequest.CheckNotRejected.
        if (document.Request is not SignRequest && state.Rejected.Check(document).Refusal is { } rejected)
            return rejected;
        var judging = document.Request is SignRequest sign ? policies.For(sign) : policies.InForce(document.Request.PolicyAt(state));
        if (!judging.Is(out var policy, out refusal))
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

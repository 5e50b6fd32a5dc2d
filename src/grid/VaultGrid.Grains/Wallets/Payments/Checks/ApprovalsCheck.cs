using VaultGrid.Grains.Screenings;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>Makes a payment wait until its approvals may satisfy the key's policy. In doubt the check passes, as enclaves decide.</summary>
internal sealed class ApprovalsCheck(WalletSigningRequests requests, AccountState state, TimeProvider time) : IPaymentCheck
{
    public async Task<Refusal?> BeforeSigningAsync(SigningCandidate candidate, CancellationToken cancellationToken)
    {
        candidate.Policy = await requests.FindPolicyAsync(candidate.Version.ReadRequest(), cancellationToken);
        if (candidate.Policy is not { } policy)
            return null;

        var approvers = requests.ApproversOf(candidate.Approvals);
        var counted = ApprovalCheck.WhoCounts(approvers, policy);
        (var refusal, candidate.Delay) = Evaluate(policy, candidate.Payment, candidate.Version, counted);
        if (refusal is null || counted.Length == approvers.Length)
            return refusal;
        return refusal with { Detail = $"{refusal.Detail}; {policy.Passkeys!.Condition}" };
    }

    private static Refusal PermitEnded =>
        new(RefusalCode.PolicyRules, "its permit has ended, so no approval helps: cancel it") { Reason = ReasonKind.PermitEnded };

    private static Refusal TooFewApprovals(int approvals, string needed) => new(RefusalCode.ApprovalQuorum, $"has {approvals} of {needed}");

    private (Refusal? Refusal, TimeSpan Delay) Evaluate(
        KeyPolicy policy,
        Payment payment,
        PaymentVersion version,
        ImmutableArray<PolicyAdmin> approvers
    )
    {
        if (policy.Rules is not { } rules)
            return (approvers.Length < policy.Quorum ? TooFewApprovals(approvers.Length, $"{policy.Quorum} approvals") : null, default);

        var request = version.ReadRequest();
        var address = state.Account.Address;
        var reading = SigningReader.Read(request.Subject, request.Path, version.Transaction.Span, rules.Book).Value.SeenBy(address);
        var claim = new RuleClaim { Approvers = approvers, Now = time.GetUtcNow() };
        if (rules.Judge(reading, address, policy.Quorum) is not Judgement.Permitted permitted)
            return default;
        return permitted.Settlement.Decide(claim, _ => true) switch
        {
            RuleVerdict.Lacking { Permits: [{ Lack: RuleLack.Ended }, ..] } => (PermitEnded, default),
            RuleVerdict.Lacking => (TooFewApprovals(approvers.Length, "the approvals that the rules ask for"), default),
            RuleVerdict.Waiting waiting => (null, waiting.Until - waiting.Now),
            RuleVerdict.Unscreened when ScreenedPayments.NeedsVerdictToSign(payment) => (payment.Screening!.Hindrance(), default),
            _ => default,
        };
    }
}

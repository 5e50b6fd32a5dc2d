using System.Collections.Immutable;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>
/// A payee's removal as holders keep it beside the policy, until a policy no longer lists that payee (Enclave/SPEC.md, "Removals").
/// </summary>
/// <remarks>
/// It needs no predecessor. The approvals of all requests that remove the payee count together, so nobody has to approve on top of a policy
/// that was replaced. Those that were given before the payee was added again don't count, since their marks are of earlier policies.
/// </remarks>
public static class PayeeRemoval
{
    /// <summary>The most payees in one request's <c>removes</c>. Each mark's proof holds the whole request.</summary>
    public const int MaxPayees = 8;

    private const string Reason = "removed by the key's quorum";

    /// <summary>The <see cref="ChangePolicyRequest.Removes"/> of a change; empty unless it is routine, and removes a few payees.</summary>
    /// <remarks>A lift has none: a new freeze ends its request, and would end the removal with it.</remarks>
    public static ImmutableArray<FreezeMark> MarksOf(KeyPolicy inForce, KeyPolicy next) =>
        PolicyEdit.Between(inForce, next) is { Lifted: [] } edit ? MarksFor(inForce, [.. edit.RemovedPayees]) : [];

    /// <summary>The same for a change that only takes the next number: a list's last address can't leave it, but can be refused.</summary>
    public static ImmutableArray<FreezeMark> MarksFor(KeyPolicy inForce, IReadOnlyList<string> payees)
    {
        ArgumentNullException.ThrowIfNull(inForce);
        ArgumentNullException.ThrowIfNull(payees);
        return payees.Count > MaxPayees ? [] : [.. payees.Select(payee => new FreezeMark(null, inForce.Number) { Payee = payee })];
    }

    /// <summary>The removal that these approvals make. Nothing is verified.</summary>
    public static KeyFreeze Of(Hash256 key, FreezeMark mark, IReadOnlyList<RemovalApproval> approvals) =>
        new(key, mark, Reason) { Approvals = approvals };

    /// <summary>The removals that the approvals of one change make. Nothing is verified.</summary>
    public static IEnumerable<KeyFreeze> AllOf(ReadOnlyMemory<byte> request, IReadOnlyList<Approval> approvals) =>
        RequestDocument.Parse(request.Span).Is(out var document, out _) && document.Request is ChangePolicyRequest change
            ? change.Removes.Select(mark => Of(change.Key, mark, [.. approvals.Select(given => new RemovalApproval(request, given))]))
            : [];

    /// <summary>Checks that a policy's quorum has approved it, by the keys that the policy lists.</summary>
    internal static Outcome<RoleCertificate> Check(KeyPolicy policy, KeyFreeze removal)
    {
        if (policy.Number < removal.Mark.Round)
            return new Refusal(RefusalCode.StateStale, $"the removal is of a later policy of '{policy.KeyId}' than number {policy.Number}");

        var signers = new List<RoleCertificate>();
        foreach (var (request, approval) in removal.Approvals)
        {
            if (
                RequestDocument.Parse(request.Span).Is(out var document, out _)
                && document.Request is ChangePolicyRequest change
                && change.Key == removal.Key
                && change.Removes.Any(mark => mark.Covers(removal.Mark))
                && RoleCertificate.Parse(approval.Certificate.Span).Is(out var signer, out _)
                && policy.Lists(PolicyAdmin.Of(signer))
                && FreezeCheck.IsSigned(ApprovalStatement.For(document.Hash), approval.Signature.Span, signer, policy)
            )
                signers.Add(signer);
        }

        var approvers = signers.Select(PolicyAdmin.Of).DistinctBy(admin => admin.Identity).ToImmutableArray();
        return ApprovalCheck.WhoCounts(approvers, policy).Length >= policy.Quorum
            ? signers[0]
            : new Refusal(RefusalCode.ApprovalQuorum, $"the quorum of '{policy.KeyId}' has not approved this removal");
    }
}

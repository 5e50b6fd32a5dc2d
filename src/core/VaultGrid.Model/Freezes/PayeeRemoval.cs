using System.Collections.Immutable;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>
/// A payee's removal as holders keep it beside the policy, until a policy no longer lists that payee (Enclave/SPEC.md, "Removals").
/// </summary>
/// <remarks>
/// It needs no predecessor. A removal that another change has overtaken is filed again with the same marks, purpose and expiry, and the
/// approvals of all those requests count together. So nobody has to approve on top of a policy that was replaced.
/// </remarks>
public static class PayeeRemoval
{
    /// <summary>The most payees in one request's <c>removes</c>. Each mark's proof holds the whole request.</summary>
    public const int MaxPayees = 8;

    private const string Reason = "removed by the key's quorum";

    /// <summary>The <see cref="ChangePolicyRequest.Removes"/> of a change; empty unless it is routine, and removes a few payees.</summary>
    public static ImmutableArray<FreezeMark> MarksOf(KeyPolicy inForce, KeyPolicy next) =>
        MarksFor(inForce, [.. PolicyEdit.Between(inForce, next)?.RemovedPayees ?? []]);

    /// <summary>The same for a change that only takes the next number: a list's last address can't leave it, but can be refused.</summary>
    public static ImmutableArray<FreezeMark> MarksFor(KeyPolicy inForce, IReadOnlyList<string> payees)
    {
        ArgumentNullException.ThrowIfNull(inForce);
        ArgumentNullException.ThrowIfNull(payees);
        return payees.Count > MaxPayees ? [] : [.. payees.Select(payee => new FreezeMark(null, inForce.Number) { Payee = payee })];
    }

    /// <summary>True where two requests ask for one removal: the same request, or one and the other that it was filed again as.</summary>
    public static bool IsSame(ChangePolicyRequest one, ChangePolicyRequest other, FreezeMark mark)
    {
        ArgumentNullException.ThrowIfNull(one);
        ArgumentNullException.ThrowIfNull(other);
        return (one.Key, one.Expires, one.Purpose) == (other.Key, other.Expires, other.Purpose)
            && one.Removes.Contains(mark)
            && other.Removes.Contains(mark);
    }

    /// <summary>The removal that these approvals make. Nothing is verified.</summary>
    public static KeyFreeze Of(Hash256 key, FreezeMark mark, IReadOnlyList<RemovalApproval> approvals) =>
        new(key, mark, Reason) { Approvals = approvals };

    /// <summary>Checks that a policy's quorum has approved it, by the keys that the policy lists.</summary>
    internal static Outcome<RoleCertificate> Check(KeyPolicy policy, KeyFreeze removal)
    {
        if (policy.Number < removal.Mark.Round)
            return new Refusal(RefusalCode.StateStale, $"the removal is of a later policy of '{policy.KeyId}' than number {policy.Number}");

        ChangePolicyRequest? first = null;
        var signers = new List<RoleCertificate>();
        foreach (var (request, approval) in removal.Approvals)
        {
            if (
                RequestDocument.Parse(request.Span).Is(out var document, out _)
                && document.Request is ChangePolicyRequest change
                && change.Key == removal.Key
                && IsSame(first ??= change, change, removal.Mark)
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

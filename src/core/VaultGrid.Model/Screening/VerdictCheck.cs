using System.Collections.Immutable;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>Decides whose verdict it is, by a key's policy. Whether the certificate counts now is the caller's to ask.</summary>
public static class VerdictCheck
{
    /// <summary>Checks that a screener of the policy has signed a statement; <c>approval.stranger</c>, <c>approval.invalid</c>.</summary>
    /// <returns>The screener's name.</returns>
    public static Outcome<string> OfScreener(
        KeyPolicy policy,
        RoleCertificate signer,
        VerdictStatement statement,
        ReadOnlySpan<byte> signature
    )
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(signer);
        var isNamed =
            policy.CheckPermission(signer, KeyOperations.Sign).Refusal is null
            && policy.Rules?.Screeners.Contains(signer.Identity.Name) is true;
        return isNamed
            ? Verify(policy, signer, statement, signature).Then<string>(_ => signer.Identity.Name)
            : new Refusal(
                RefusalCode.ApprovalStranger,
                $"{signer.Identity} with this key is no screener or reviewer of the policy of '{policy.KeyId}'"
            );
    }

    /// <summary>The same for an administrator, with their own key. A quorum of them releases a held deposit.</summary>
    public static Outcome<Done> OfAdmin(KeyPolicy policy, RoleCertificate signer, VerdictStatement statement, ReadOnlySpan<byte> signature)
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(signer);
        return signer.Role == CertificateRole.Admin && policy.Admins.Contains(PolicyAdmin.Of(signer))
            ? Verify(policy, signer, statement, signature)
            : new Refusal(
                RefusalCode.ApprovalStranger,
                $"{signer.Identity} with this key is not among the administrators of '{policy.KeyId}'"
            );
    }

    /// <summary>The screeners whose word a signed statement is: a screener's own name, and all for a reviewer.</summary>
    public static Outcome<ImmutableArray<string>> SpeaksFor(
        KeyPolicy policy,
        RoleCertificate signer,
        VerdictStatement statement,
        ReadOnlySpan<byte> signature
    ) =>
        IsReviewer(policy, signer)
            ? Verify(policy, signer, statement, signature).Then<ImmutableArray<string>>(_ => policy.Rules!.Screeners)
            : OfScreener(policy, signer, statement, signature).Then<ImmutableArray<string>>(name => ImmutableArray.Create(name));

    /// <summary>True where the policy names this client, with this public key, as a reviewer.</summary>
    public static bool IsReviewer(KeyPolicy policy, RoleCertificate client)
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(client);
        return policy.CheckPermission(client, KeyOperations.Sign).Refusal is null
            && policy.Rules?.Reviewers.Contains(client.Identity.Name) is true;
    }

    private static Outcome<Done> Verify(KeyPolicy policy, RoleCertificate signer, VerdictStatement statement, ReadOnlySpan<byte> signature)
    {
        ArgumentNullException.ThrowIfNull(statement);
        return AdminSignature.Verifies(policy, signer, statement.ToBytes(), signature)
            ? default(Done)
            : new Refusal(RefusalCode.ApprovalInvalid, $"the signature of {signer.Identity} is not over this sheet and this verdict");
    }
}

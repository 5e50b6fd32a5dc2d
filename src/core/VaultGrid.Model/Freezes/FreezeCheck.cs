using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>Decides whether a freeze counts under a policy, by the keys that the policy lists: no CA, list or clock has a say.</summary>
public static class FreezeCheck
{
    /// <summary>Checks form, client, round, the signer's listing and the signature.</summary>
    /// <returns>The signer's certificate, or that of a removal's first approver. Its chain is not checked.</returns>
    public static Outcome<RoleCertificate> Under(KeyPolicy policy, KeyFreeze freeze)
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(freeze);
        if (freeze.Mark.Payee is not null)
            return PayeeRemoval.Check(policy, freeze);
        if (!Terms(freeze, policy).Then(_ => RoleCertificate.Parse(freeze.Certificate.Span)).Is(out var signer, out var refusal))
            return refusal;
        if (!policy.Lists(PolicyAdmin.Of(signer)))
            return new Refusal(RefusalCode.ApprovalStranger, $"{signer.Identity} with this key is no administrator of '{policy.KeyId}'");
        return IsSigned(freeze.Statement(), freeze.Signature.Span, signer, policy)
            ? signer
            : new Refusal(RefusalCode.ApprovalInvalid, $"the signature of {signer.Identity} is not over this freeze");
    }

    /// <summary>Checks what needs no policy; <c>approval.malformed</c>.</summary>
    public static Outcome<Done> Form(KeyFreeze freeze)
    {
        ArgumentNullException.ThrowIfNull(freeze);
        if (Rejection.CheckReason(freeze.Reason).Refusal is not null)
            return Malformed($"reason must be one line of 1 to {Rejection.ReasonLimit} visible characters");
        if (!FreezeMark.IsClient(freeze.Mark.Client))
            return Malformed("client must be a name, such as 'payouts'");
        if (freeze.Mark.Payee is { } payee && !FreezeMark.IsPayee(payee))
            return Malformed("payee must be an address");
        return freeze.Certificate.Length <= Approval.CertificateLimit && freeze.Signature.Length <= Approval.SignatureLimit
            ? default(Done)
            : Malformed("certificate or signature is too long");
    }

    internal static Outcome<Done> Terms(KeyFreeze freeze, KeyPolicy policy)
    {
        if (!Form(freeze).Is(out _, out var refusal))
            return refusal;
        if (freeze.Mark.Client is { } client && ClientsOf(policy) is var permitted && !permitted.Contains(client))
            return new Refusal(
                RefusalCode.ResourceUnknown,
                $"'{policy.KeyId}' has no client '{client}' to freeze; it permits {string.Join(", ", permitted.DefaultIfEmpty("none"))}"
            );
        if (policy.Lifts.Contains(freeze.Mark))
            return new Refusal(RefusalCode.StateConflict, $"this freeze of '{policy.KeyId}' was lifted: sign a new one");
        return freeze.Mark.Round <= policy.Lifts.HighestRound(freeze.Mark.Client)
            ? default(Done)
            : new Refusal(RefusalCode.StateStale, $"policy {policy.Number} of '{policy.KeyId}' could not lift a freeze of this round");
    }

    private static List<string> ClientsOf(KeyPolicy policy) =>
        [.. policy.Permissions.Select(grant => CertificateIdentity.Parse(grant.Identity).Value.Name)];

    // A passkey needs no own key beside it: a freeze signs nothing.
    internal static bool IsSigned(byte[] statement, ReadOnlySpan<byte> signature, RoleCertificate signer, KeyPolicy policy)
    {
        if (policy.Passkeys?.Find(PolicyAdmin.Of(signer)) is not { } passkey)
            return AdminSignature.Verifies(policy, signer, statement, signature);
        return PasskeyAssertion.Fault(signature, statement, passkey.Origin, signer.Key, policy.Passkeys.IsDeviceBound) is null;
    }

    private static Refusal Malformed(string why) => new(RefusalCode.ApprovalMalformed, $"a freeze's {why}");
}

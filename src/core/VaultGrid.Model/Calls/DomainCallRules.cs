using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>
/// The actions of calls on Domains, and who may make them: the users that a Domain lists, or else whoever has the claim in their
/// certificate.
/// </summary>
public static class DomainCallRules
{
    /// <summary>Finds what a call's action needs; <c>call.denied</c> for an unknown action.</summary>
    public static Outcome<DomainOperations> Needed(string action) =>
        action switch
        {
            "domain-create" => DomainOperations.Create,
            "domain-encrypt" => DomainOperations.Encrypt,
            "domain-decrypt" => DomainOperations.Decrypt,
            "domain-sign" => DomainOperations.Sign,
            "domain-rotate" or "domain-retire" => DomainOperations.Rotate,
            _ => new Refusal(RefusalCode.CallDenied, "no call on a Domain has this action"),
        };

    /// <summary>Checks a caller's claims; <c>call.denied</c> where they don't say so, <c>certificate.role</c> for an operator.</summary>
    public static Outcome<Done> Check(CallBody call, RoleCertificate caller) => Check(call, caller, users: null);

    /// <summary>Checks a call on a Domain that exists: by its list of users if it has one, else by the caller's claims.</summary>
    public static Outcome<Done> Check(CallBody call, RoleCertificate caller, DomainUsers? users)
    {
        ArgumentNullException.ThrowIfNull(call);
        ArgumentNullException.ThrowIfNull(caller);
        if (call.Target is not CallTarget.OfDomain domain)
            return new Refusal(RefusalCode.CallDenied, "claims are to Domains, not to keys");
        if (!Needed(call.Action).Is(out var operation, out var refusal))
            return refusal;
        if (users is not null)
            return users.Permit(caller.Key.Hash, operation)
                ? default(Done)
                : new Refusal(RefusalCode.CallDenied, $"Domain {domain.Id} doesn't list the key of {caller.Identity} for '{call.Action}'");
        if (caller.Role == CertificateRole.Operator)
            return new Refusal(
                RefusalCode.CertificateRole,
                $"{caller.Identity} is a Trust operator: Domain {domain.Id} lists no users, so '{call.Action}' takes a client's claim"
            );
        return caller.Claims.Permit(domain.Id, operation)
            ? default(Done)
            : new Refusal(
                RefusalCode.CallDenied,
                $"the certificate of {caller.Identity} has no claim to '{call.Action}' with Domain {domain.Id}"
            );
    }

    /// <summary>
    /// Checks that a caller may also sign. Whoever sees the plaintexts of very many chosen ciphertexts of PKCS#1 v1.5 can compute a
    /// signature.
    /// </summary>
    public static Outcome<Done> CheckPkcs1Decryption(CallBody call, RoleCertificate caller, DomainUsers? users)
    {
        ArgumentNullException.ThrowIfNull(call);
        return Check(call with { Action = "domain-sign" }, caller, users).Refusal is { } refusal
            ? refusal with
            {
                Detail = $"PKCS#1 v1.5 decrypts only for a client that may also sign, and {refusal.Detail}",
            }
            : default(Done);
    }

    /// <summary>Checks a call that creates a Domain under a Trust: by an operator of that Trust, or by a client with the claim.</summary>
    public static Outcome<Done> CheckCreate(CallBody call, RoleCertificate caller, TrustBody trust)
    {
        ArgumentNullException.ThrowIfNull(caller);
        ArgumentNullException.ThrowIfNull(trust);
        if (caller.Role != CertificateRole.Operator)
            return Check(call, caller);
        return trust.Operators.Select(Signatory.Of).Contains(Signatory.Of(caller))
            ? default(Done)
            : new Refusal(RefusalCode.CallDenied, $"Trust {trust.Number} of lineage {trust.Id} doesn't name the key of {caller.Identity}");
    }
}

using VaultGrid.Ceremony.Keys;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Approvals;

/// <summary>
/// Signs approvals and rejections on an administrator's own machine. OpenSSL makes the same (docs/reference/cli.md, "Approve with OpenSSL
/// alone").
/// </summary>
public static class Approver
{
    /// <summary>
    /// Signs a request. The admin has been shown the request itself, decoded by the admin's own tool. <c>certificate.role</c>: not an
    /// admin's certificate; <c>certificate.key</c>: not the key of that certificate. Whether certificate and request count is the enclave's
    /// to say.
    /// </summary>
    /// <param name="request">The request, parsed strictly from the exact bytes that enclaves will get.</param>
    /// <param name="certificate">The admin's certificate.</param>
    /// <param name="key">Its private key.</param>
    public static Outcome<Approval> Approve(RequestDocument request, RoleCertificate certificate, SigningKey key)
    {
        ArgumentNullException.ThrowIfNull(request);
        return Sign(ApprovalStatement.For(request.Hash), certificate, key)
            .Then<Approval>(signature => new Approval(certificate.Der, signature));
    }

    /// <summary>Signs a rejection of a request. Its reason has 1 to 200 characters of visible text.</summary>
    public static Outcome<Rejection> Reject(RequestDocument request, string reason, RoleCertificate certificate, SigningKey key)
    {
        ArgumentNullException.ThrowIfNull(request);
        return Rejection
            .CheckReason(reason)
            .Then(_ => Sign(RejectionStatement.For(request.Hash, reason), certificate, key))
            .Then<Rejection>(signature => new Rejection(certificate.Der, signature, reason));
    }

    /// <summary>Signs the release of a held deposit.</summary>
    public static Outcome<byte[]> Release(VerdictStatement statement, RoleCertificate certificate, SigningKey key)
    {
        ArgumentNullException.ThrowIfNull(statement);
        return Sign(statement.ToBytes(), certificate, key);
    }

    /// <summary>Signs a freeze that <see cref="KeyFreeze.Draft"/> made.</summary>
    public static Outcome<KeyFreeze> Freeze(KeyFreeze draft, RoleCertificate certificate, SigningKey key)
    {
        ArgumentNullException.ThrowIfNull(draft);
        return Sign(draft.Statement(), certificate, key)
            .Then<KeyFreeze>(signature => draft with { Certificate = certificate.Der, Signature = signature });
    }

    /// <summary>Checks that a certificate is an administrator's, and the key is its own.</summary>
    public static Outcome<Done> CheckSigner(RoleCertificate certificate, SigningKey key)
    {
        ArgumentNullException.ThrowIfNull(certificate);
        ArgumentNullException.ThrowIfNull(key);
        if (certificate.Role != CertificateRole.Admin)
            return new Refusal(RefusalCode.CertificateRole, $"{certificate} is a {certificate.Role.Name()}: admins alone approve");
        if (!key.Public.Equals(certificate.Key))
            return new Refusal(RefusalCode.CertificateKey, $"the key is not the key of {certificate}");

        return default(Done);
    }

    private static Outcome<byte[]> Sign(byte[] statement, RoleCertificate certificate, SigningKey key) =>
        CheckSigner(certificate, key).Then<byte[]>(_ => key.SignStatement(statement));
}

using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>
/// What a client signs once it has compared a request with its own order: <c>"VaultGrid/v1/compared" ‖ 0x00 ‖ SHA-256(request)</c>. It
/// informs approvers, and grants nothing.
/// </summary>
public static class ComparisonStatement
{
    /// <summary>Builds the statement for a request's hash.</summary>
    public static byte[] For(Hash256 request) => Tagged.Statement("compared", request.AsSpan());

    /// <summary>Verifies a signature of it, and that the certificate is a client's that counts now.</summary>
    /// <returns>The client.</returns>
    public static Outcome<CertificateIdentity> Verify(
        Hash256 request,
        ReadOnlySpan<byte> certificate,
        ReadOnlySpan<byte> signature,
        TrustedAuthorities authorities,
        DateTimeOffset now
    )
    {
        // The role matters: relays have their certificates from the same CA.
        if (
            !RoleCertificate.Parse(certificate).Is(out var client, out var refusal)
            || !ChainVerifier.Verify(client, CertificateRole.Client, authorities, now).Is(out _, out refusal)
        )
            return refusal;
        return client.Key.VerifiesStatement(For(request), signature)
            ? client.Identity
            : new Refusal(RefusalCode.ApprovalInvalid, $"the signature of {client.Identity} is not over a comparison of this request");
    }
}

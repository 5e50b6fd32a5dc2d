using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Backups;

/// <summary>An enclave's session key that was brought to an administrator who has no connection.</summary>
/// <param name="Statement">The key.</param>
/// <param name="Device">The device key in the certificate that came with it.</param>
internal sealed record OfferedSession(SessionKeyStatement Statement, CertificateKey Device)
{
    // An enclave still opens with the session key before its current one (Enclave/SPEC.md, "Session keys").
    private static readonly TimeSpan Grace = TimeSpan.FromHours(1);

    public static OfferedSession Of(SignedStatement signed) =>
        new(
            SessionKeyStatement.Parse(signed.Statement.Span, signed.Signature).OrEnd(),
            RoleCertificate.Parse(signed.Certificate.Span).OrEnd().Key
        );

    public bool IsCurrent(DateTimeOffset now) => Statement.To > now - Grace;

    /// <summary>True if this node signed it, with the device key that the caller expects.</summary>
    public bool IsOf(NodeId node, Hash256 device) =>
        Statement.Node == node && Device.Hash == device && Device.VerifiesStatement(Statement.ToBytes(), Statement.Signature.Span);
}

using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>Checks signatures of device keys. Pure.</summary>
internal static class HolderSignatures
{
    /// <summary>True where the holder's device key signed the statement.</summary>
    public static bool IsBy(this SignedStatement signed, KeyHolder holder, CertificateCache certificates) =>
        certificates.Parse(signed.Certificate.Span).Is(out var device, out _)
        && new Hash256(device.Key.SpkiHash.Span) == holder.Device
        && device.Key.VerifiesStatement(signed.Statement.Span, signed.Signature.Span);

    /// <summary>True where the record's witness signed it, whoever that is.</summary>
    public static bool IsSigned(this ApprovedRecord record, CertificateCache certificates) =>
        certificates.Parse(record.Witness.Span).Is(out var witness, out _)
        && witness.Key.VerifiesStatement(
            ApprovedRecord.Statement(record.Request.Span, record.Document.Span, record.Time),
            record.Signature.Span
        );
}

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
}

using VaultGrid.Enclave.Contracts;
using VaultGrid.Protocols;

namespace VaultGrid.Cli.Backups;

/// <summary>Verifies a voucher before it is kept: enclaves would refuse a false one only on the day of the restore.</summary>
internal static class Vouchers
{
    /// <summary>True where f + 1 shares of this key made its proofs.</summary>
    public static bool Counts(this PolicyVoucher voucher, KeyEvidence of) =>
        BirthRecord.Parse(of.Birth.Document.Span).Is(out var birth, out _)
        && birth.Kind.IsShared()
        && voucher.Version is var version
        && version.Key == of.Key
        && SharedKey.Parse(birth.Kind.Group(), version.Shared.Span).Is(out var key, out _)
        && key.IsVersion(birth.Fingerprint, version.Number, version.Holders.Count, version.Faulty)
        && ShareProof.Count(key, PolicyVoucher.Statement(version.Hash(), voucher.Policy), voucher.Proofs) > version.Faulty;
}

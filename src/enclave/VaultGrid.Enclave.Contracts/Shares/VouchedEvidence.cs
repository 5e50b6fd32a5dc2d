using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Contracts;

/// <summary>A shared key's evidence, with the voucher that stands for the changes which it leaves out.</summary>
/// <param name="Evidence">The evidence.</param>
/// <param name="Voucher">For one of its policies; null for none. Its proofs are the caller's to verify.</param>
public sealed record VouchedEvidence(KeyEvidence Evidence, PolicyVoucher? Voucher)
{
    /// <summary>True where the last policy follows step by step from a backup's, or from the vouched one.</summary>
    /// <param name="backup">A share of the backup.</param>
    /// <param name="certificates">Reads the approvers' certificates.</param>
    public bool IsProvenFrom(ShareBackup backup, CertificateCache certificates)
    {
        ArgumentNullException.ThrowIfNull(backup);
        return PolicyLine.LeadsOn(Evidence, backup.PolicyIn(Evidence), certificates)
            || (Voucher is not null && PolicyLine.LeadsOn(Evidence, Voucher.Policy, certificates));
    }

    /// <summary>The evidence with the first voucher that proves it from a backup; with none where none is needed, or none does.</summary>
    public static VouchedEvidence Of(KeyEvidence evidence, ShareBackup backup, params IEnumerable<PolicyVoucher?> vouchers)
    {
        var certificates = new CertificateCache();
        return vouchers
            .Prepend(null)
            .Select(voucher => new VouchedEvidence(evidence, voucher))
            .FirstOrDefault(vouched => vouched.IsProvenFrom(backup, certificates), new(evidence, null));
    }
}

using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Backups;

/// <summary>Reads what the grid tells of a shared key. Only the voucher is verified here.</summary>
internal static class ToldKey
{
    public static KeyEvidence EvidenceOf(SharedKeyEvidence told)
    {
        var reader = new WireReader(told.Evidence.Span);
        var evidence = KeyEvidence.Read(ref reader);
        return reader.End("the key's evidence", out var refusal) ? evidence : throw CommandEndedException.Refused(refusal);
    }

    /// <summary>Null where the grid tells none that counts.</summary>
    public static PolicyVoucher? VoucherOf(SharedKeyEvidence told)
    {
        var reader = new WireReader(told.Voucher.GetValueOrDefault().Span);
        var voucher = PolicyVoucher.ReadLast(ref reader);
        return reader.End("a voucher", out _) && voucher?.Counts(EvidenceOf(told)) is true ? voucher : null;
    }

    /// <summary>The requests that gave holders other devices than the version names, the oldest first.</summary>
    public static List<RepairShareRequest> ReplacementsOf(SharedKeyEvidence evidence) =>
        [
            .. (evidence.Replacements ?? [])
                .Select(request => RequestDocument.Parse(request.Span).OrEnd().Request)
                .OfType<RepairShareRequest>(),
        ];

    public static KeyVersion VersionOf(SharedKeyEvidence told)
    {
        var reader = new WireReader(told.Certified.Span);
        var certified = CertifiedVersion.Read(ref reader);
        return reader.End("a certified version", out var refusal) ? certified.Version : throw CommandEndedException.Refused(refusal);
    }
}

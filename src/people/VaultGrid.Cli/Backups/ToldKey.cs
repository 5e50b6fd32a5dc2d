using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Backups;

/// <summary>Reads what the grid tells of a shared key. None of it is verified here.</summary>
internal static class ToldKey
{
    public static KeyEvidence EvidenceOf(SharedKeyEvidence told)
    {
        var reader = new WireReader(told.Evidence.Span);
        var evidence = KeyEvidence.Read(ref reader);
        return reader.End("the key's evidence", out var refusal) ? evidence : throw CommandEndedException.Refused(refusal);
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

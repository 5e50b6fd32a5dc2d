using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static Outcome<Page<SharedKeyStatus>> ToPage(SharedKeyPage page)
    {
        var keys = new List<SharedKeyStatus>();
        foreach (var report in page.Keys)
        {
            if (!ToStatus(report).Is(out var status, out var refusal))
                return refusal;
            keys.Add(status);
        }

        return new Page<SharedKeyStatus>(keys, page.More ? page.Keys[^1].Key.ToString() : null);
    }

    public static Outcome<SharedKeyStatus> ToStatus(SharedKeyReport report)
    {
        var reader = new WireReader(report.Certified.Span);
        var version = CertifiedVersion.Read(ref reader).Version;
        if (!reader.End("a certified version", out var refusal))
            return refusal;
        return ToStatus(report, report.IsDeleted ? "deleted" : "in-use", version.PublicKey, version.Faulty, version.Number, version.Hash());
    }

    // The report's other members serve ceremonies.
    [MapperRequiredMapping(RequiredMappingStrategy.Target)]
    [MapProperty(nameof(SharedKeyEvidenceReport.Replacements), nameof(SharedKeyEvidence.Replacements), Use = nameof(RequestsOrNull))]
    [MapProperty(nameof(SharedKeyEvidenceReport.Voucher), nameof(SharedKeyEvidence.Voucher), Use = nameof(VoucherOrNull))]
    public static partial SharedKeyEvidence ToStatus(SharedKeyEvidenceReport report);

    private static ReadOnlyMemory<byte>? VoucherOrNull(ReadOnlyMemory<byte> voucher) =>
        voucher.IsEmpty ? default(ReadOnlyMemory<byte>?) : voucher;

    // ECDSA signs requests only, and their status has its signature.
    [MapperIgnoreSource(nameof(MessageSignatureReport.Ecdsa))]
    [MapProperty(nameof(MessageSignatureReport.Path), nameof(MessageSignatureStatus.KeyPath))]
    [MapProperty(nameof(MessageSignatureReport.IsPooled), nameof(MessageSignatureStatus.Pooled))]
    public static partial MessageSignatureStatus ToStatus(MessageSignatureReport report);

    [MapProperty(nameof(KeyCall.Parameters), nameof(EvaluateKey.Input))]
    [MapProperty(nameof(KeyCall.Besides), nameof(EvaluateKey.Besides), Use = nameof(NodesOrEmpty))]
    public static partial EvaluateKey ToCommand(KeyCall call);

    public static partial KeyEvaluations ToStatus(EvaluationsReport report);

    public static partial BackupSharedKey ToCommand(BackupOrder order);

    [MapProperty(nameof(StatementsReport.Statements), nameof(KeyBackup.Backups))]
    public static partial KeyBackup ToStatus(StatementsReport report);

    [MapProperty(nameof(CeremonyReport.Elapsed), nameof(CeremonyStatus.Milliseconds), Use = nameof(WholeMilliseconds))]
    [MapperIgnoreSource(nameof(CeremonyReport.Before))]
    [MapperIgnoreSource(nameof(CeremonyReport.Plan))]
    public static partial CeremonyStatus ToStatus(CeremonyReport report);

    [MapProperty(nameof(SharedKeyReport.Blamed), nameof(SharedKeyStatus.Blamed), Use = nameof(AccusedOrNull))]
    [MapperIgnoreSource(nameof(SharedKeyReport.Certified)), MapperIgnoreSource(nameof(SharedKeyReport.IsDeleted))]
    [MapperIgnoreSource(nameof(SharedKeyReport.ImportedPath))]
    private static partial SharedKeyStatus ToStatus(
        SharedKeyReport report,
        string state,
        ReadOnlyMemory<byte> publicKey,
        int faulty,
        long version,
        Hash256 versionHash
    );

    [MapProperty(nameof(BlameReport.IsProven), nameof(Blame.Proven))]
    private static partial Blame ToStatus(BlameReport blame);

    private static IReadOnlyList<Blame>? BlamesOrNull(ImmutableArray<BlameReport>? blamed) => AccusedOrNull(blamed ?? []);

    private static IReadOnlyList<Blame>? AccusedOrNull(ImmutableArray<BlameReport> blamed) =>
        blamed.IsDefaultOrEmpty ? null : [.. blamed.Select(ToStatus)];

    private static IReadOnlyList<ReadOnlyMemory<byte>>? RequestsOrNull(ImmutableArray<ReadOnlyMemory<byte>> requests) =>
        requests.IsDefaultOrEmpty ? null : [.. requests];

    private static ImmutableArray<NodeId> NodesOrEmpty(IReadOnlyList<NodeId>? nodes) => [.. nodes ?? []];

    private static long WholeMilliseconds(TimeSpan elapsed) => (long)elapsed.TotalMilliseconds;
}

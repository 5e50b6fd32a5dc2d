using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static Outcome<ClusterRecords> ToRecords(ClusterHistoryReport report)
    {
        var reader = new WireReader(report.History.Span);
        var history = ClusterHistory.Read(ref reader);
        if (!reader.End("a cluster's history", out var refusal))
            return refusal;
        var records = history.Records.Select(record => new ClusterRecord(
            record.Request,
            [.. record.Approvals.Select(approval => new RequestApproval(approval.Certificate, approval.Signature))],
            record.Document
        ));
        return new ClusterRecords(history.Policies, [.. records]);
    }
}

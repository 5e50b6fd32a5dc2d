using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Requests;

/// <summary>Where a filed request stands, as JSON and for people.</summary>
internal static class StatusText
{
    public static JsonNode Json(RequestStatus status) => JsonSerializer.SerializeToNode(status, VaultGridJson.Answers.RequestStatus)!;

    public static Report Report(RequestStatus status, bool isUnconfirmed = false)
    {
        var report = new Report(Json(status))
            .Field("request", status.RequestId)
            .Field("hash", status.Hash)
            .Field(
                "action",
                $"{status.Action} in {(status.Clusters is { } together ? $"clusters {string.Join(", ", together)}" : $"cluster {status.Cluster}")}"
            )
            .Field("state", StateOf(status, isUnconfirmed))
            .Field("filed", $"{UtcTime.Format(status.Filed)} by {status.Caller}")
            .Field("expires", UtcTime.Format(status.Expires))
            .Field(
                "approvals",
                status.Approvals == 0
                    ? "none"
                    : $"{status.Approvals.ToString(CultureInfo.InvariantCulture)} ({string.Join(", ", status.Approvers)})"
            );
        if (status.Node is { } node)
            report.Field("done by", $"node {node}");
        report.AddAll(Rejections(status)).AddAll(Behind(status));
        foreach (var part in status.Parts ?? [])
            report.Field(
                $"cluster {part.Cluster}",
                part.Node is { } doer ? $"done by node {doer}" : $"{part.Refusal?.Code}: {part.Refusal?.Detail}"
            );
        if (status.Session is { } session && status.Signature is null)
            report.Field("session", session);
        if (status.Key is { } key)
            report.Field("key", key);
        if (status.Signature is { } signature)
            report.AddAll(SignatureText.Lines(SignatureText.Verified(signature)));
        if (status.Ceremony is { } ceremony)
            report.Field("ceremony", ceremony);
        if (status.Message is { } message)
            report.AddAll(HsmText.Signature(Verified(status, message)).Parts);
        if (status.Signatures is not null)
            report.AddAll(SignedBatchText.Lines(status) ?? SignedBitcoinText.Lines(status));
        HsmText.Blamed(report, status.Blamed ?? []);
        if (status.Refusal is { } refusal)
            report.Field("last refusal", $"{refusal.Code}: {refusal.Detail}");
        return report;
    }

    /// <summary>A line for each rejection, by the grid's word.</summary>
    public static IEnumerable<Running.Report.Part> Rejections(RequestStatus? status) =>
        (status?.Rejections ?? []).Select(rejection => new Running.Report.Part.Field(
            "rejected",
            $"by {rejection.By}: \"{rejection.Reason}\""
        ));

    /// <summary>A line for the nodes that lack a change or a rejection, if any do.</summary>
    public static IEnumerable<Running.Report.Part> Behind(RequestStatus status)
    {
        if (status.Behind is not [var first, ..] lacking)
            return [];
        var lack = status.State == "done" ? "the old one still counts" : "the rejection is not stored yet";
        return [new Running.Report.Part.Field("behind", $"{lack} on {Nodes(lacking)}; 'vaultgrid cluster sync {first.Cluster}' tells why")];
    }

    private static string StateOf(RequestStatus status, bool isUnconfirmed) =>
        status.Behind is { } behind ? $"{status.State}, but not yet on {Nodes(behind)}"
        : isUnconfirmed ? $"{status.State} by the grid's word, but not confirmed by every member"
        : status.State;

    private static string Nodes(IReadOnlyList<NodeId> nodes) => $"{(nodes.Count == 1 ? "node" : "nodes")} {string.Join(", ", nodes)}";

    // The request that was filed says what was to be signed; a status without it shows what can be checked later.
    private static MessageSignatureStatus Verified(RequestStatus status, MessageSignatureStatus message)
    {
        if (status.Request is not { IsEmpty: false } bytes)
            return message;
        var document = RequestDocument.ParseAsked(bytes.Span).OrEnd();
        return document.Hash == status.Hash && document.Request is SignRequest sign
            ? MessageMatches.CheckAlone(sign, message)
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.EnclaveFault, "the grid's answer tells of another request than the one that was signed")
            );
    }
}

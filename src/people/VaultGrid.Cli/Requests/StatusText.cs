using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Requests;

/// <summary>
/// Where a filed request stands, as JSON and for people. The status's own signatures are never shown: only the verifier's result is.
/// </summary>
internal static class StatusText
{
    public const string BitcoinMember = "signedBitcoin";

    public static JsonNode Json(RequestStatus status, VerifiedSignature? signed)
    {
        var shown = status with
        {
            Signature = signed?.Ecdsa,
            Message = signed?.Message,
            Signatures = signed?.Parts,
            Key = signed?.Key ?? status.Key,
        };
        var json = JsonSerializer.SerializeToNode(shown, VaultGridJson.Answers.RequestStatus)!.AsObject();

        // The status put this together from the grid's copy of the request.
        if (json.Remove(BitcoinMember) && signed is not null)
            json[BitcoinMember] = BitcoinJson(signed);
        SignedTransactionText.AddTo(json, signed?.Signed.Combined);
        return json;
    }

    public static JsonNode? BitcoinJson(VerifiedSignature signed) =>
        signed.Signed.Bitcoin is { } bitcoin ? JsonSerializer.SerializeToNode(bitcoin, VaultGridJson.Answers.SignedBitcoin) : null;

    public static Report Report(Invocation run, RequestStatus status, VerifiedSignature? signed, bool isUnconfirmed = false)
    {
        var report = new Report(Json(status, signed))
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
        if (status.Session is { } session && signed?.Ecdsa is null)
            report.Field("session", session);
        if ((signed?.Key ?? status.Key) is { } key)
            report.Field("key", key);
        if (status.Ceremony is { } ceremony)
            report.Field("ceremony", ceremony);
        if (signed is not null)
            report.AddAll(SignatureText.Lines(signed));
        HsmText.Blamed(report, status.Blamed ?? []);
        if (status.Refusal is { } refusal)
            report.Field("last refusal", $"{refusal.Code}: {refusal.Detail}");
        return SignatureText.Warned(run, report, signed);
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
}

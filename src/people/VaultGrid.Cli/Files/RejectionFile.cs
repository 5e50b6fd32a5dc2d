using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;

namespace VaultGrid.Cli.Files;

/// <summary>A rejection as a file: an approval's members, and <c>reason</c>.</summary>
internal static class RejectionFile
{
    private const string Reason = "reason";
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    public static Rejection Read(string path)
    {
        var fault = new Refusal(
            RefusalCode.ApprovalMalformed,
            $"{path} is not a rejection: expected {{\"certificate\": PEM, \"signature\": \"0x…\", \"reason\": TEXT}} and nothing else"
        );
        return ApprovalFile.ReadSigned(path, "a rejection", fault, (json, signed) =>
            json.Count == 3 && ApprovalFile.Text(json, Reason) is { } reason
                ? new Rejection(signed.Certificate, signed.Signature, reason)
                : throw CommandEndedException.Refused(fault)
        );
    }

    public static JsonObject ToJson(Rejection rejection)
    {
        var json = ApprovalFile.ToJson(new Approval(rejection.Certificate, rejection.Signature));
        json[Reason] = rejection.Reason;
        return json;
    }

    public static string ToText(Rejection rejection) => ToJson(rejection).ToJsonString(Indented) + "\n";

    /// <summary>Sends it to the grid. The request goes with it, since nobody may have filed it yet.</summary>
    public static Task<RequestStatus> SubmitAsync(Invocation run, RequestFile file, Rejection rejection)
    {
        var body = new RequestRejection(
            rejection.Certificate,
            rejection.Signature,
            rejection.Reason,
            file.Request.Utf8,
            file.ForGrid.Document
        );
        return run.Grid.RejectAsync(file.Request.Request.Id, body, run.Cancellation).OrEnd();
    }
}

using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Files;

/// <summary>An approval as a file: <c>{ "certificate": PEM, "signature": 0x… }</c>.</summary>
/// <remarks>That of a backup also has <c>"signOnly": true</c> where the key could not decrypt: a hint for <c>key backup</c>.</remarks>
internal static class ApprovalFile
{
    private const int Limit = 64 * 1024;
    private const string SignOnly = "signOnly";

    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    public static Approval Read(string path) => ReadMarked(path).Approval;

    public static (Approval Approval, bool IsSignOnly) ReadMarked(string path)
    {
        var fault = new Refusal(
            RefusalCode.ApprovalMalformed,
            $"{path} is not an approval: expected {{\"certificate\": PEM, \"signature\": \"0x…\"}} and nothing else"
        );
        return ReadSigned(path, "an approval", fault, (json, approval) =>
        {
            var isSignOnly = json[SignOnly]?.GetValueKind() == JsonValueKind.True;
            return json.Count == (isSignOnly ? 3 : 2) ? (approval, isSignOnly) : throw CommandEndedException.Refused(fault);
        });
    }

    /// <summary>Reads a file with a certificate and a signature. <paramref name="finish"/> sees to its other members.</summary>
    public static T ReadSigned<T>(string path, string what, Refusal fault, Func<JsonObject, Approval, T> finish)
    {
        try
        {
            if (JsonNode.Parse(InputFile.Json(path, what, fault.Code, Limit)) is not JsonObject json)
                throw CommandEndedException.Refused(fault);
            if (Text(json, "certificate") is not { } pem || !Hex.TryDecode(Text(json, "signature"), out var signature))
                throw CommandEndedException.Refused(fault);
            using var certificate = CredentialFile.OfPem(pem, path).OrEnd();
            return finish(json, new Approval(CertificateFile.In(certificate).Der, signature));
        }
        catch (Exception malformed) when (malformed is JsonException or ArgumentException)
        {
            throw CommandEndedException.Refused(fault);
        }
    }

    public static JsonObject ToJson(Approval approval) =>
        new() { ["certificate"] = CertificateFile.ToPem(approval.Certificate), ["signature"] = Hex.Encode(approval.Signature.Span) };

    public static string ToText(Approval approval, bool isSignOnly = false)
    {
        var json = ToJson(approval);
        if (isSignOnly)
            json[SignOnly] = true;
        return json.ToJsonString(Indented) + "\n";
    }

    public static RequestApproval ForGrid(Approval approval) => new(approval.Certificate, approval.Signature);

    public static RoleCertificate CertificateOf(Approval approval) => RoleCertificate.Parse(approval.Certificate.Span).OrEnd();

    public static string? Text(JsonObject json, string member) =>
        json[member] is JsonValue value && value.TryGetValue(out string? text) ? text : null;
}

using System.Text.Json;

namespace VaultGrid.Cli.Files;

/// <summary>
/// A key's policy as people have it: its document, the answer of <c>key show --json</c>, or a request with the policy that it names beside
/// it.
/// </summary>
internal static class PolicyFile
{
    private const string InAnswers = "policyDocument";

    public static KeyPolicy Read(string path) => Read(InputFile.Utf8(path), path);

    /// <summary>Reads the text of one.</summary>
    public static KeyPolicy Read(byte[] utf8, string path)
    {
        if (KeyPolicy.Parse(utf8).Is(out var policy, out var refusal))
            return policy;
        if (RequestDocument.Parse(utf8).Is(out var request, out _))
        {
            var bringsPolicy = request.Request.NewKey() is not null || request.Request is ChangePolicyRequest;
            return bringsPolicy && RequestFile.Read(path).Policy is { } beside
                ? KeyPolicy.Parse(beside).OrEnd(path)
                : throw CommandEndedException.Usage(
                    $"{path} is a request that brings no policy",
                    "'vaultgrid key show KEY --json' answers the one in force"
                );
        }

        return KeyPolicy
            .Parse(Answered(utf8) ?? throw CommandEndedException.Refused(refusal with { Detail = $"{path}: {refusal.Detail}" }))
            .OrEnd(path);
    }

    private static byte[]? Answered(byte[] utf8)
    {
        try
        {
            using var json = JsonDocument.Parse(utf8);
            return
                json.RootElement.ValueKind == JsonValueKind.Object
                && json.RootElement.TryGetProperty(InAnswers, out var document)
                && document.ValueKind == JsonValueKind.String
                && Hex.TryDecode(document.GetString(), out var policy)
                ? policy
                : null;
        }
        catch (Exception fault) when (fault is JsonException or InvalidOperationException)
        {
            return null;
        }
    }
}

using System.Text.Json;
using System.Text.Json.Nodes;

namespace VaultGrid.Dealing;

/// <summary>
/// A wrap key on its way to the dealer, as a file: <c>{ "v": 1, "statement": 0x…, "certificate": 0x…, "signature": 0x… }</c>, byte strings
/// in lower-case hex. Version 2 adds <c>attestation</c> and <c>attestationSignature</c>.
/// Reading it proves nothing; <see cref="VerifiedWrapKey.Verify"/> does.
/// </summary>
public static class WrapKeyFile
{
    /// <summary>The largest file, in bytes.</summary>
    public const int Limit = 64 * 1024;

    /// <summary>The largest file with an attestation, which has its collateral in it, in bytes.</summary>
    public const int AttestedLimit = 2 * 1024 * 1024;

    private const int Version = 1;
    private const int AttestedVersion = 2;

    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary>The file's text.</summary>
    public static string ToText(SignedStatement statement) => ToText(statement, null);

    /// <summary>The same with the node's attestation, if there is one.</summary>
    public static string ToText(SignedStatement statement, SignedStatement? attestation)
    {
        ArgumentNullException.ThrowIfNull(statement);
        var json = new JsonObject
        {
            ["v"] = attestation is null ? Version : AttestedVersion,
            ["statement"] = Hex.Encode(statement.Statement.Span),
            ["certificate"] = Hex.Encode(statement.Certificate.Span),
            ["signature"] = Hex.Encode(statement.Signature.Span),
        };
        if (attestation is not null)
        {
            json["attestation"] = Hex.Encode(attestation.Statement.Span);
            json["attestationSignature"] = Hex.Encode(attestation.Signature.Span);
        }

        return json.ToJsonString(Indented) + "\n";
    }

    /// <summary>Reads the file.</summary>
    /// <returns>The signed statement, or <c>input.malformed</c>, <c>input.too-large</c>.</returns>
    public static Outcome<SignedStatement> Parse(ReadOnlySpan<byte> utf8) => Parts(utf8).Then<SignedStatement>(parts => parts.WrapKey);

    /// <summary>The same, with the attestation of a file of version 2.</summary>
    public static Outcome<(SignedStatement WrapKey, SignedStatement? Attestation)> Parts(ReadOnlySpan<byte> utf8)
    {
        try
        {
            if (
                utf8.Length <= AttestedLimit
                && JsonNode.Parse(utf8) is JsonObject json
                && json["v"] is JsonValue version
                && version.TryGetValue(out int number)
                && Signed(json, "statement", "signature") is { } wrapKey
            )
            {
                if ((number, json.Count) == (Version, 4) && utf8.Length <= Limit)
                    return (wrapKey, null);
                if ((number, json.Count) == (AttestedVersion, 6) && Signed(json, "attestation", "attestationSignature") is { } attestation)
                    return (wrapKey, attestation);
            }
        }
        catch (Exception malformed) when (malformed is JsonException or ArgumentException)
        {
            // Told below: a file that is no JSON is as little a wrap key as one with other members.
        }

        if (utf8.Length > Limit)
            return new Refusal(
                RefusalCode.InputTooLarge,
                $"a wrap key's file has at most {Limit} bytes, or {AttestedLimit} with an attestation"
            );
        return new Refusal(
            RefusalCode.InputMalformed,
            "this is not a wrap key: expected v, statement, certificate and signature, and nothing else"
        );
    }

    private static SignedStatement? Signed(JsonObject json, string statementName, string signatureName) =>
        Hex.TryDecode(Text(json, statementName), out var statement)
        && Hex.TryDecode(Text(json, "certificate"), out var certificate)
        && Hex.TryDecode(Text(json, signatureName), out var signature)
            ? new SignedStatement(statement, certificate, signature)
            : null;

    private static string? Text(JsonObject json, string member) =>
        json[member] is JsonValue value && value.TryGetValue(out string? text) ? text : null;
}

using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Cli.Verifying;

/// <summary>A file with the JSON of a signature, or of a request's status that has one.</summary>
internal sealed class SavedAnswer(string path, JsonObject json)
{
    /// <summary>Tells of the signatures in the file that <see cref="Verify"/> passes over.</summary>
    public IReadOnlyList<string> Warnings =>
        json[FiledReplacements.Member] is null or JsonArray { Count: 0 }
            ? []
            : ["its replacements are not verified: 'vaultgrid request status ID --hash HASH' verifies them"];

    // Not null for what 'sign' writes of a document with several parts.
    private JsonNode? Parts => json.ContainsKey("requestId") ? null : json[SignedBitcoinText.PartsMember];

    public static SavedAnswer Read(string path)
    {
        try
        {
            var options = new JsonDocumentOptions { AllowDuplicateProperties = false };
            var json = JsonNode.Parse(InputFile.Json(path, "a signature", RefusalCode.InputMalformed), null, options);
            return new(path, json as JsonObject ?? throw Malformed(path));
        }
        catch (JsonException)
        {
            throw Malformed(path);
        }
    }

    public Outcome<VerifiedSignature> Verify(RequestFile? file, ExportedKey? account)
    {
        if (json.ContainsKey("custody"))
            return new SavedSignResult(path, json).Verify(file, account);
        var verified =
            json.ContainsKey("requestId")
                ? SignatureVerifier.Verify(As(VaultGridJson.Answers.RequestStatus), Needed(file), file!.Document, account)
            : Parts is { } parts
                ? SignatureVerifier.Verify(
                    As(VaultGridJson.Answers.IReadOnlyListPartSignatureStatus, parts),
                    Needed(file),
                    file!.Document,
                    account
                )
            : json.ContainsKey("algorithm")
                ? SignatureVerifier.Verify(As(VaultGridJson.Answers.MessageSignatureStatus), Needed(file), account)
            : SignatureVerifier.Verify(As(VaultGridJson.Answers.SignatureStatus), file?.Request, file?.Document, account);
        return verified.Then<VerifiedSignature>(signed => IsPrintedFrom(signed) ? signed : Contradictory(path));
    }

    public static Refusal Contradictory(string path) =>
        new(RefusalCode.EnclaveFault, $"{path} doesn't verify: its members contradict its signature");

    public static CommandEndedException Malformed(string path) =>
        CommandEndedException.Refused(new Refusal(RefusalCode.InputMalformed, $"{path} is not the JSON answer of a signature"));

    private static RequestDocument Needed(RequestFile? file) =>
        file?.Request ?? throw CommandEndedException.Usage("--request is missing: only the request says what this answer signs");

    // Scripts use these members, which commands compute and the verifier doesn't read.
    private bool IsPrintedFrom(VerifiedSignature signed) =>
        (json[StatusText.BitcoinMember] is not { } bitcoin || JsonNode.DeepEquals(bitcoin, StatusText.BitcoinJson(signed)))
        && (json[SignatureText.EthereumMember] is not { } whole || whole.ToString() == SignatureText.EthereumSignature(signed))
        && SignedTransactionText
            .Members(signed.Signed.Combined)
            .All(member => json[member.Name] is not { } saved || saved.ToString() == member.Value)
        && (
            Parts is null
            || signed.Signed.Combined is not null
            || (signed.Signed.Bitcoin is not null && HasOnly(SignedBitcoinText.Json(signed)))
        );

    private bool HasOnly(JsonObject printed) =>
        json.All(saved =>
            saved.Key is SignatureText.UnverifiedMember or SignatureText.WarningsMember
            || JsonNode.DeepEquals(saved.Value, printed[saved.Key])
        );

    private T As<T>(JsonTypeInfo<T> type, JsonNode? member = null)
    {
        try
        {
            return (member ?? json).Deserialize(type) ?? throw Malformed(path);
        }
        catch (JsonException)
        {
            throw Malformed(path);
        }
    }
}

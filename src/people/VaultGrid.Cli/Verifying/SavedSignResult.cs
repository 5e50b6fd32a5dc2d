using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Cli.Verifying;

/// <summary>The JSON of <c>key sign</c>, as <see cref="SignResultText"/> writes it.</summary>
internal sealed class SavedSignResult(string path, JsonObject json)
{
    // No signature covers these.
    private static readonly string[] Remarks = ["key", "custody", "warnings"];

    public Outcome<VerifiedSignature> Verify(RequestFile? file, ExportedKey? account)
    {
        if (json["signatures"] is not JsonArray signatures)
            throw CommandEndedException.Usage(
                $"{path} has no signature",
                "give what 'vaultgrid key sign KEY --resume FILE --json' prints once it is approved"
            );
        if (json["input"] is not { } input)
            throw CommandEndedException.Usage(
                $"{path} doesn't say what was signed, as 'key sign' didn't up to 0.4.0",
                "give what 'vaultgrid request status ID --json' prints"
            );
        return InputOf(input)
            .Verify([.. signatures.Select(PartOf)], file?.Request.Request as SignRequest, file?.Document, account)
            .Then<VerifiedSignature>(verified => IsPrintedFrom(verified.Signed) ? verified : SavedAnswer.Contradictory(path));
    }

    private static string? Text(JsonNode? parent, string name) => (parent as JsonObject)?[name]?.ToString();

    private bool IsPrintedFrom(SignResult.Signed signed)
    {
        var printed = SignResultText.AddSigned(new Report(new JsonObject()), signed).Json;
        return json.All(saved => Remarks.Contains(saved.Key) || JsonNode.DeepEquals(saved.Value, printed[saved.Key]));
    }

    private SignedInput InputOf(JsonNode saved)
    {
        if (!KeyAlgorithm.TryParse(Text(saved, "algorithm"), out var algorithm))
            throw SavedAnswer.Malformed(path);
        var input = new SignInput(algorithm, Bytes(saved, "data"))
        {
            Path = PathOf(saved, "signerPath"),
            Tweak = TaprootTweak.TryParse(Text(saved, "tweak"), out var tweak) ? tweak : null,
        };
        return new(input, Bytes(saved, "signer"), Text(saved, "xpub") is { } xpub ? ExtendedPublicKey.Parse(xpub).OrEnd() : null);
    }

    private SignaturePart PartOf(JsonNode? saved) =>
        new(
            PathOf(saved, "path"),
            Bytes(saved, "publicKey"),
            Bytes(saved, "signature"),
            Text(saved, "recoveryId") is [('0' or '1') and var digit] ? digit - '0' : null
        );

    private DerivationPath PathOf(JsonNode? saved, string name) =>
        DerivationPath.Parse(Text(saved, name) ?? throw SavedAnswer.Malformed(path)).OrEnd();

    private byte[] Bytes(JsonNode? saved, string name) =>
        Hex.TryDecode(Text(saved, name), out var bytes) ? bytes : throw SavedAnswer.Malformed(path);
}

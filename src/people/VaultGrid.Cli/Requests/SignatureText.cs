using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Requests;

/// <summary>A signature answer as JSON and for people. It is verified here before it is shown.</summary>
internal static class SignatureText
{
    private const string AddressLabel = "address";

    public static JsonNode Json(SignatureStatus signature) =>
        JsonSerializer.SerializeToNode(signature, VaultGridJson.Answers.SignatureStatus)!;

    public static Report Report(SignatureStatus signature, SigningAlgorithm? algorithm = null)
    {
        var json = Json(Verified(signature));
        var report = new Report(json).AddAll(Lines(signature));
        if (algorithm is not (SigningAlgorithm.EthereumTypedData or SigningAlgorithm.EthereumMessage))
            return report;

        // r, s, v in a row, as contracts and wallets take it.
        var whole = Hex.Encode([.. signature.R.Span, .. signature.S.Span, (byte)(27 + signature.V)]);
        json["ethereumSignature"] = whole;
        return report.Field("ethereum signature", whole);
    }

    /// <summary>The same of an audit signature. The key's own address is left out: few policies let it spend what is paid there.</summary>
    public static Report AuditReport(SignatureStatus signature)
    {
        var json = Json(Verified(signature));
        _ = json.AsObject().Remove("address");
        return new Report(json).AddAll(Lines(signature).Where(line => line is not Report.Part.Field { Label: AddressLabel }));
    }

    public static IReadOnlyList<Report.Part> Lines(SignatureStatus signature)
    {
        var lines = new List<Report.Part>
        {
            Field(
                "signed by",
                $"{(signature.Participants is { } together ? $"nodes {string.Join(", ", together)}" : $"node {signature.Node}")}, path {signature.KeyPath}"
            ),
            Field("digest", signature.Digest.ToString()),
            Field("r", Hex.Encode(signature.R.Span)),
            Field("s", Hex.Encode(signature.S.Span)),
            Field("v", signature.V.ToString(CultureInfo.InvariantCulture)),
            Field("public key", Hex.Encode(signature.PublicKey.Span)),
        };
        if (signature.Session is { } session)
            lines.Add(Field("session", session.ToString()));
        if (signature.Address is { } address)
            lines.Add(Field(AddressLabel, address));
        if (signature.RawTransaction is { IsEmpty: false } raw)
        {
            if (EthereumTransaction.DecodeSigned(raw.Span).Is(out var signed, out _))
                lines.Add(Field("transaction hash", signed.Hash.ToString()));
            lines.Add(Field("raw transaction", Hex.Encode(raw.Span)));
        }

        return lines;
    }

    /// <summary>
    /// A grid only carries signatures: this one has to hold under its own public key and digest, and the address has to be that key's.
    /// </summary>
    public static SignatureStatus Verified(SignatureStatus signature)
    {
        var valid =
            PublicKey.Parse(signature.PublicKey.Span).Is(out var key, out _)
            && EcdsaSignature.FromCompact([.. signature.R.Span, .. signature.S.Span], signature.V).Is(out var parsed, out _)
            && parsed.IsLowS
            && parsed.Recover(signature.Digest.AsSpan()).Is(out var signer, out _)
            && signer.Equals(key)
            && (signature.Address is null || signature.Address == EthereumAddress.Of(key).ToString());
        return valid
            ? signature
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.EnclaveFault, "the signature in the grid's answer doesn't verify: don't use it")
            );
    }

    private static Report.Part.Field Field(string label, string value) => new(label, value);
}

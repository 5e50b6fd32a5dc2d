using System.Globalization;
using System.Text.Json;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Requests;

/// <summary>Signatures as JSON and for people. Only the SDK's verifier can make the type that is taken here.</summary>
internal static class SignatureText
{
    public const string UnverifiedMember = "unverified";
    public const string WarningsMember = "warnings";
    public const string EthereumMember = "ethereumSignature";

    private const string AddressLabel = "address";
    private const int EthereumV = 27;

    /// <summary>A signature as a command's whole answer. A signed PSBT also goes to <paramref name="psbtFile"/>.</summary>
    public static Report Report(Invocation run, VerifiedSignature signed, string? psbtFile = null)
    {
        var report = signed switch
        {
            { Ecdsa: { } ecdsa } => new Report(JsonSerializer.SerializeToNode(ecdsa, VaultGridJson.Answers.SignatureStatus)!).AddAll(
                Lines(signed)
            ),
            { Message: { } message } => MessageReport(message),
            { Signed.Combined: not null } => new Report(
                new System.Text.Json.Nodes.JsonObject
                {
                    [SignedBitcoinText.PartsMember] = JsonSerializer.SerializeToNode(
                        signed.Parts!,
                        VaultGridJson.Answers.IReadOnlyListPartSignatureStatus
                    ),
                }
            ).AddAll(Lines(signed)),
            _ => SignedBitcoinText.Report(signed, psbtFile),
        };
        SignedTransactionText.AddTo(report.Json, signed.Signed.Combined);
        if (signed.Algorithm.InPolicies is SigningAlgorithm.EthereumTypedData or SigningAlgorithm.EthereumMessage)
            report.Field("ethereum signature", EthereumSignature(signed)).Json[EthereumMember] = EthereumSignature(signed);
        return Warned(run, report, signed);
    }

    /// <summary>The same of an audit signature. The key's own address is left out: few policies let it spend what is paid there.</summary>
    public static Report AuditReport(Invocation run, VerifiedSignature signed)
    {
        var report = Report(run, signed);
        _ = report.Json.AsObject().Remove(AddressLabel);
        return new Report(report.Json).AddAll(report.Parts.Where(line => line is not Running.Report.Part.Field { Label: AddressLabel }));
    }

    /// <summary>A signature within a larger answer, which must also pass <see cref="Warned"/>.</summary>
    public static IEnumerable<Report.Part> Lines(VerifiedSignature signed) =>
        signed switch
        {
            { Signed.Combined: { } combined } => [.. Signers(signed), .. SignedTransactionText.Lines(combined)],
            { Ecdsa: { } ecdsa } => EcdsaLines(ecdsa),
            { Message: { } message } => MessageReport(message).Parts,
            { Signed.Bitcoin: not null } => SignedBitcoinText.Lines(signed),
            _ => BatchLines(signed.Parts!),
        };

    /// <summary>The addresses that signed a transaction of a <see cref="SignOnlyFamily"/>; none for any other signature.</summary>
    public static IEnumerable<Report.Part> Signers(VerifiedSignature signed) =>
        signed.Algorithm.InPolicies?.Family() is SignOnlyFamily family
            ? signed.Signed.Parts.Select(part =>
                Field("signed by", $"{family.AddressOf(part.Path, part.PublicKey.Span)}, path {part.Path}")
            )
            : [];

    /// <summary>r, s and v in a row, as contracts and wallets take them; null for a signature without a recovery id.</summary>
    public static string? EthereumSignature(VerifiedSignature signed) =>
        signed.Ecdsa is { } ecdsa ? Hex.Encode([.. ecdsa.R.Span, .. ecdsa.S.Span, (byte)(EthereumV + ecdsa.V)]) : null;

    /// <summary>Says on stderr and in the JSON what could not be verified.</summary>
    public static Report Warned(Invocation run, Report report, VerifiedSignature? signed)
    {
        if (signed?.Unverified is { } what)
        {
            run.Screen.Progress($"warning: not verified: {what}");
            report.Json[UnverifiedMember] = what;
        }

        return report;
    }

    /// <summary>Ends an answer with the warnings about what is signed. The JSON has <c>warnings</c> only where there are some.</summary>
    public static Report WithWarnings(this Report report, IReadOnlyList<string> warnings)
    {
        if (warnings.Count > 0)
            report.Json[WarningsMember] = new System.Text.Json.Nodes.JsonArray([.. warnings]);
        return report.AddAll(warnings.Select(warning => Field(SummaryLine.WarningLabel, warning)));
    }

    private static Report MessageReport(MessageSignatureStatus signature)
    {
        var report = new Report(JsonSerializer.SerializeToNode(signature, VaultGridJson.Answers.MessageSignatureStatus)!)
            .Field("signature", Hex.Encode(signature.Signature.Span))
            .Field("algorithm", signature.Algorithm)
            .Field("public key", Hex.Encode(signature.PublicKey.Span))
            .Field("path", signature.KeyPath)
            .Field("signed by", string.Join(", ", signature.Signers));
        return HsmText.Blamed(report, signature.Blamed);
    }

    private static Report.Part[] BatchLines(IReadOnlyList<PartSignatureStatus> signatures) =>
        [
            Field("public key", Hex.Encode(signatures[0].PublicKey.Span)),
            new Report.Part.Table(
                ["digest", "r and s"],
                [.. signatures.Select(one => new[] { one.Digest.ToString(), Hex.Encode(one.Signature.Span) })]
            ),
        ];

    private static IEnumerable<Report.Part> EcdsaLines(SignatureStatus signature)
    {
        var signers = signature.Participants is { } together ? $"nodes {string.Join(", ", together)}" : $"node {signature.Node}";
        yield return Field("signed by", $"{signers}, path {signature.KeyPath}");
        yield return Field("digest", signature.Digest.ToString());
        yield return Field("r", Hex.Encode(signature.R.Span));
        yield return Field("s", Hex.Encode(signature.S.Span));
        yield return Field("v", signature.V.ToString(CultureInfo.InvariantCulture));
        yield return Field("public key", Hex.Encode(signature.PublicKey.Span));
        if (signature.Session is { } session)
            yield return Field("session", session.ToString());
        yield return Field(AddressLabel, signature.Address!);
        if (signature.RawTransaction is not { IsEmpty: false } raw)
            yield break;
        yield return Field("transaction hash", EthereumTransaction.DecodeSigned(raw.Span).Value.Hash.ToString());
        yield return Field("raw transaction", Hex.Encode(raw.Span));
    }

    private static Report.Part.Field Field(string label, string value) => new(label, value);
}

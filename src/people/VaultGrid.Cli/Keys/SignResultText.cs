using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Keys;

/// <summary>The result of <c>key sign</c>, which has one form for all custodies.</summary>
internal static class SignResultText
{
    public const string Awaiting = "awaiting-approval";

    /// <summary>Shows a result, and writes what was signed to a file if one is named.</summary>
    public static Report Report(KeyDescription key, SignResult result, string? file)
    {
        var json = new JsonObject { ["key"] = key.Reference.ToString(), ["custody"] = key.Custody.Name() };
        if (result is not SignResult.Signed signed)
            return Pending(json, (SignResult.AwaitingApproval)result);
        if (file is not null)
            new OutputFiles().Add(file, Bytes(signed)).Write();
        return AddSigned(new Report(json).Field("key", $"{key.Name} ({key.Custody.Name()})"), signed);
    }

    /// <summary>Adds all that follows from the input and its signatures.</summary>
    public static Report AddSigned(Report report, SignResult.Signed signed)
    {
        var json = report.Json;
        json["state"] = "signed";
        json["signatures"] = new JsonArray([.. signed.Parts.Select(Json)]);
        json["input"] = signed.Input is { } input ? Json(input) : null;
        foreach (var part in signed.Parts)
        {
            report
                .Field("path", part.Path)
                .Field("public key", Hex.Encode(part.PublicKey.Span))
                .Field("signature", Hex.Encode(part.Signature.Span));
            if (part.RecoveryId is { } recoveryId)
                report.Field("recovery id", recoveryId);
        }

        // Bitcoin's nodes take hex without a prefix.
        if (signed is { Transaction: { } transaction, Combined: null })
            Add("transaction", signed.Bitcoin is null ? Hex.Encode(transaction.Span) : Convert.ToHexStringLower(transaction.Span));
        Add("psbt", signed.Bitcoin?.Psbt);
        Add("proof", signed.Bitcoin?.Message);
        SignedTransactionText.AddTo(json, signed.Combined);
        return report.AddAll(SignedTransactionText.Lines(signed.Combined)).WithWarnings(signed.Warnings);

        void Add(string name, string? value)
        {
            if (value is not null)
                report.Field(name, value).Json[name] = value;
        }
    }

    /// <summary>A signature as files hold it: followed by its recovery id, if it has one.</summary>
    public static byte[] ToBytes(this SignaturePart part) =>
        part.RecoveryId is { } recoveryId ? [.. part.Signature.Span, (byte)recoveryId] : part.Signature.ToArray();

    // No signature is no success, so that a script doesn't go on without one.
    private static Report Pending(JsonObject json, SignResult.AwaitingApproval pending)
    {
        json["state"] = Awaiting;
        json["requestId"] = pending.Id;
        json["approvals"] = pending.Approvals;
        json["expires"] = UtcTime.Format(pending.Expires);
        json["reason"] = pending.Reason?.ToString();
        var report = new Report(json) { Exit = ExitCode.Refused }
            .Field("state", "awaiting approval")
            .Field("request", pending.Id)
            .Field("approvals", pending.Approvals)
            .Field("expires", UtcTime.Format(pending.Expires));
        return pending.Reason is { } reason ? report.Field("reason", reason) : report;
    }

    // Scripts search the answer for a member's name, so none of a signature stands here again.
    private static JsonObject Json(SignedInput signed) =>
        new()
        {
            ["algorithm"] = signed.Input.Algorithm.Name,
            ["signerPath"] = signed.Input.Path.ToString(),
            ["data"] = Hex.Encode(signed.Input.Data.Span),
            ["tweak"] = signed.Input.Tweak?.ToString(),
            ["signer"] = Hex.Encode(signed.PublicKey.Span),
            ["xpub"] = signed.Account?.ToString(),
        };

    private static JsonObject Json(SignaturePart part) =>
        new()
        {
            ["path"] = part.Path.ToString(),
            ["publicKey"] = Hex.Encode(part.PublicKey.Span),
            ["signature"] = Hex.Encode(part.Signature.Span),
            ["recoveryId"] = part.RecoveryId,
        };

    private static ReadOnlySpan<byte> Bytes(SignResult.Signed signed) =>
        signed switch
        {
            { Bitcoin.Psbt: { } psbt } => Convert.FromBase64String(psbt),
            { Bitcoin.Message: { } proof } => Encoding.ASCII.GetBytes(proof),
            { Combined: { } combined } => combined.Bytes.ToArray(),
            { Transaction: { } transaction } => transaction.ToArray(),
            _ => signed.Parts[0].ToBytes(),
        };
}

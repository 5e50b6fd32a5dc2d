using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Approvals;

/// <summary>A signed PSBT or Bitcoin message, as the verifier has put it together.</summary>
internal static class SignedBitcoinText
{
    public const string PartsMember = "signatures";

    private const string PsbtMember = "psbt";

    /// <summary>The JSON of <see cref="Report"/>. It has the single signatures too, so that it can be verified again.</summary>
    public static JsonObject Json(VerifiedSignature verified) =>
        new(Members(verified.Signed.Bitcoin!).Select(member => KeyValuePair.Create<string, JsonNode?>(member.Name, member.Value)))
        {
            [PartsMember] = JsonSerializer.SerializeToNode(verified.Parts!, VaultGridJson.Answers.IReadOnlyListPartSignatureStatus),
        };

    public static Report Report(VerifiedSignature verified, string? file)
    {
        if (file is not null)
            _ = OutputFiles.Check(file);
        var signed = verified.Signed.Bitcoin!;
        var report = new Report(Json(verified)).Field(
            "signed by",
            string.Join(", ", verified.Signed.Parts.Select(part => part.Path).Distinct())
        );
        foreach (var (name, label, value) in Members(signed))
        {
            if (name != PsbtMember)
                report.Field(label, value);
            else if (file is not null)
                report.Field(label, file);
            else if (signed.Transaction is null)
                report.Field(label, value);
        }

        if (file is not null && signed.Psbt is { } psbt)
            new OutputFiles().Add(file, Convert.FromBase64String(psbt)).Write();
        return report;
    }

    public static IEnumerable<Report.Part> Lines(VerifiedSignature verified) =>
        Members(verified.Signed.Bitcoin!)
            .Where(member => member.Name != PsbtMember || verified.Signed.Transaction is null)
            .Select(member => new Report.Part.Field(member.Label, member.Value));

    // A whole transaction is all that most people want; its PSBT is in the JSON.
    private static IEnumerable<(string Name, string Label, string Value)> Members(SignedBitcoin signed)
    {
        if (signed.Message is { } message)
            yield return ("signature", "signature", message);
        if (signed.TransactionId is { } id)
            yield return ("transactionId", "transaction id", id);
        if (signed.Transaction is { } transaction)
            yield return ("transaction", "transaction", Convert.ToHexStringLower(transaction.Span));
        if (signed.Psbt is { } psbt)
            yield return (PsbtMember, "signed PSBT", psbt);
    }
}

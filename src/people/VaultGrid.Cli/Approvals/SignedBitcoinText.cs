using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Approvals;

/// <summary>A signed PSBT or message, put together and verified here from the signatures that the grid carried.</summary>
internal static class SignedBitcoinText
{
    private const string PsbtMember = "psbt";

    public static Report Report(SignRequest request, byte[] document, IReadOnlyList<PartSignatureStatus> signatures, string? file)
    {
        if (file is not null)
            _ = OutputFiles.Check(file);
        var signed = SignedBitcoin
            .Of(request, document, [.. signatures.Select(signature => new KeySignature(signature.PublicKey, signature.Signature))])
            .OrEnd("the grid's signatures");
        var json = new JsonObject();
        var report = new Report(json).Field("signed by", string.Join(", ", signatures.Select(signature => signature.KeyPath).Distinct()));
        foreach (var (name, label, value) in Members(signed))
        {
            json[name] = value;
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

    /// <summary>What a grid's answer shows of a filed request.</summary>
    public static IEnumerable<Report.Part> Lines(RequestStatus status)
    {
        if (status.Request is not { IsEmpty: false })
            return [];
        return status.SignedBitcoin is { } signed
            ? Members(signed)
                .Where(member => member.Name != PsbtMember || signed.Transaction is null)
                .Select(member => new Report.Part.Field(member.Label, member.Value))
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.EnclaveFault, "the signatures in the grid's answer are not those of the request: don't use them")
            );
    }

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

using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace VaultGrid.Model.Tee;

/// <summary>JSON that Intel signs. The signature is over the text as it was sent, so that is what is kept.</summary>
internal abstract class IntelDocument
{
    private const string SignerName = "Intel SGX TCB Signing";

    private readonly byte[] _text;
    private readonly byte[] _signature;
    private readonly DateTimeOffset _nextUpdate;

    protected IntelDocument(string text, byte[] signature, int version)
    {
        (_text, _signature, Json) = (Encoding.UTF8.GetBytes(text), signature, JsonElement.Parse(text));
        Malformed.Unless(
            Json.Number("version") == version,
            $"a document of Intel hasn't version {version}, as version 4 of its service sends"
        );
        Id = Json.Text("id");
        Evaluation = Json.TryGetProperty("tcbEvaluationDataNumber", out var evaluation) ? evaluation.GetInt32() : 0;
        Issued = Json.GetProperty("issueDate").GetDateTimeOffset();
        _nextUpdate = Json.GetProperty("nextUpdate").GetDateTimeOffset();
    }

    public string Id { get; }

    public int Evaluation { get; }

    public DateTimeOffset Issued { get; }

    protected JsonElement Json { get; }

    /// <summary>The fault of its signature, its signer or its dates; else null.</summary>
    public TeeVerdict? Check(string what, TeeVerifier verifier, MakerKey root)
    {
        var signers = verifier.Collateral.Certificates.Where(certificate => certificate.CommonName == SignerName).ToList();
        if (signers.Count == 0)
            return new(TeeFault.Missing, $"the collateral has no certificate '{SignerName}'");
        signers = signers.FindAll(signer => signer.Key.Signed(_text, _signature, HashAlgorithmName.SHA256));
        if (signers.Count == 0)
            return new(TeeFault.Forged, $"the signature of {what} is wrong; its JSON must stay exactly as Intel sent it");

        // Intel renews the certificate for the same key.
        var signer = verifier.Newest(signers, signer => signer.NotBefore);
        if (!root.Signed(signer.Frame))
            return new(TeeFault.Untrusted, $"the signer of {what} wasn't certified by Intel's root");
        return verifier.CheckStanding($"the signer of {what}", signer, root, needsList: true)
            ?? verifier.CheckPeriod(what, Issued, _nextUpdate);
    }
}

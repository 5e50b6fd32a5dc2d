using System.Security.Cryptography;

namespace VaultGrid.Model.Tee;

/// <summary>
/// What follows a quote's body: the attestation key signs the quote, the QE's report names that key, and the PCK signs the report.
/// </summary>
internal sealed class QuoteSignature
{
    private const int QeReportData = 6;
    private const int PckChain = 5;

    private readonly ReadOnlyMemory<byte> _signature;
    private readonly ReadOnlyMemory<byte> _attestationKey;
    private readonly ReadOnlyMemory<byte> _qeSignature;
    private readonly ReadOnlyMemory<byte> _qeData;

    public QuoteSignature(int version, QuoteCursor fields)
    {
        (_signature, _attestationKey) = (fields.Take(64), fields.Take(64));
        var qe = version == 3 ? fields : fields.Certification(QeReportData);
        (Qe, _qeSignature, _qeData) = (new(qe.Take(SgxReport.Length)), qe.Take(64), qe.Take(qe.U16()));
        if (
            !TeeCollateral.Parse(qe.Certification(PckChain).Rest.Span).Is(out var chain, out _)
            || chain.Certificates.ToList() is not [var pck, var issuer, ..]
        )
            throw new InvalidDataException("the quote has no certificate path of its PCK");
        (Pck, Issuer) = (new(pck), issuer);
    }

    public SgxReport Qe { get; }

    public PckCertificate Pck { get; }

    /// <summary>The certificate of the CA that issued the PCK's.</summary>
    public MakerCertificate Issuer { get; }

    /// <summary>The first signature that fails on the way from the root to the quote; null if none does.</summary>
    public TeeVerdict? Check(MakerKey root, ReadOnlyMemory<byte> signed)
    {
        if (!root.Signed(Issuer.Frame) || !Issuer.Issued(Pck.Certificate))
            return new(TeeFault.Untrusted, "the PCK's certificate path doesn't end at Intel's root");
        if (!Pck.Certificate.Key.Signed(Qe.Bytes, _qeSignature, HashAlgorithmName.SHA256))
            return new(TeeFault.Forged, "the PCK didn't sign the quoting enclave's report");
        byte[] named = [.. SHA256.HashData([.. _attestationKey.Span, .. _qeData.Span]), .. new byte[32]];
        if (!Qe.Data.Span.SequenceEqual(named))
            return new(TeeFault.Forged, "the quoting enclave's report names another attestation key");
        return MakerKey.OfP256(_attestationKey.Span).Signed(signed, _signature, HashAlgorithmName.SHA256)
            ? null
            : new(TeeFault.Forged, "the attestation key didn't sign the quote");
    }
}

using System.Buffers.Binary;
using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json;

namespace VaultGrid.Model.Tee;

/// <summary>
/// What an Azure confidential machine has in its vTPM's NV index 0x01400001: an SNP report of Azure's paravisor over claims, which hold the
/// guest's data and the vTPM's attestation key. The measurement covers the paravisor; only a quote of the vTPM covers the guest.
/// </summary>
public sealed class AzureReport : TeeEvidence
{
    private const int ReportAt = 0x20;
    private const int TypeAt = 0x4C8;
    private const int ClaimsAt = 0x4D4;
    private const int SnpType = 2;
    private const int Sha256Type = 1;

    private readonly SnpReport _report;
    private readonly ReadOnlyMemory<byte> _claims;
    private readonly RSAParameters _attestationKey;

    internal AzureReport(ReadOnlyMemory<byte> bytes)
        : base(bytes)
    {
        Malformed.Unless(bytes.Length >= ClaimsAt, "Azure's report is cut short");
        var (type, hash, length) = (Number(TypeAt), Number(TypeAt + 4), Number(TypeAt + 8));
        if (type != SnpType || hash != Sha256Type)
            throw new NotSupportedException("Azure's report is known only for SNP with SHA-256; for TDX, verify the quote made from it");
        Malformed.Unless(length <= bytes.Length - ClaimsAt, "Azure's report is cut short");
        (_report, _claims) = (new SnpReport(bytes.Slice(ReportAt, SnpReport.Length)), bytes.Slice(ClaimsAt, (int)length));

        using var claims = JsonDocument.Parse(_claims);
        var key = claims.RootElement.GetProperty("keys").EnumerateArray().First(key => key.Text("kid") == "HCLAkPub");
        _attestationKey = new() { Modulus = Base64Url.DecodeFromChars(key.Text("n")), Exponent = Base64Url.DecodeFromChars(key.Text("e")) };
        Malformed.Unless(_attestationKey is { Modulus.Length: >= 256, Exponent.Length: > 0 }, "the vTPM's key has less than 2,048 bits");
        Data = claims.RootElement.TryGetProperty("user-data", out _) ? claims.RootElement.Hex("user-data") : new byte[64];
    }

    /// <inheritdoc/>
    public override TeeKind Kind => TeeKind.Snp;

    /// <inheritdoc/>
    public override ReadOnlyMemory<byte> Measurement => _report.Measurement;

    /// <inheritdoc/>
    public override ReadOnlyMemory<byte> Data { get; }

    /// <inheritdoc/>
    public override bool IsDebug => _report.IsDebug;

    /// <inheritdoc/>
    public override string Firmware => _report.Firmware;

    /// <inheritdoc/>
    public override IReadOnlyList<(string Name, string Value)> Fields => [.. _report.Fields, ("reportData", Hex.Encode(_report.Data.Span))];

    /// <summary>Verifies a quote of the vTPM whose key this report names. It counts only if the report does.</summary>
    /// <param name="attested">TPMS_ATTEST.</param>
    /// <param name="signature">The plain RSA signature.</param>
    /// <returns>The caller's data in the quote, and the hash of the quoted PCRs; null if this vTPM didn't make it.</returns>
    public (ReadOnlyMemory<byte> Data, ReadOnlyMemory<byte> PcrDigest)? VerifyQuote(
        ReadOnlySpan<byte> attested,
        ReadOnlySpan<byte> signature
    )
    {
        try
        {
            using var key = RSA.Create(_attestationKey);
            return key.VerifyData(attested, signature, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
                ? TpmQuoteCheck.ReadAttested(attested)
                : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    internal override TeeVerdict Verify(TeeVerifier verifier)
    {
        var verdict = _report.Verify(verifier);
        if (verdict.Fault is not null)
            return verdict;
        if (!_report.Data.Span.StartsWith(SHA256.HashData(_claims.Span)))
            return new(TeeFault.Forged, "the SNP report isn't over Azure's claims");

        // The guest runs at a lower level, and could name a key of its own.
        return _report.Vmpl == 0 ? verdict : new(TeeFault.Unsafe, "the report wasn't asked for by the paravisor, which runs at VMPL 0");
    }

    internal override IEnumerable<TeeClause> Traits(TeeVerdict verdict, ulong? sealedTcb) => _report.Traits(verdict, sealedTcb);

    private uint Number(int at) => BinaryPrimitives.ReadUInt32LittleEndian(Bytes.Span[at..]);
}

namespace VaultGrid.Model.Tee;

/// <summary>A quote of Intel's DCAP with ECDSA, versions 3 to 5: what SGX and TDX share.</summary>
internal abstract class IntelQuote(IntelQuote.Parts parts) : TeeEvidence(parts.All)
{
    private const uint SgxType = 0;
    private const uint TdxType = 0x81;
    private const string IntelsQe = "939a7233f79c4ca9940a0db3957f0607";

    public override IReadOnlyList<(string Name, string Value)> Fields =>
        [("version", $"{parts.Version}"), .. BodyFields, ("fmspc", Hex.Encode(Pck.Fmspc)), ("ppid", Hex.Encode(Pck.Ppid))];

    public override string Firmware => $"components {string.Join('.', Pck.Components)}, PCE {Pck.PceSvn}, QE {parts.Signature.Qe.Svn}";

    protected ReadOnlyMemory<byte> Body => parts.Body;

    protected PckCertificate Pck => parts.Signature.Pck;

    protected abstract IEnumerable<(string Name, string Value)> BodyFields { get; }

    /// <summary>The clauses that name its code.</summary>
    protected abstract IEnumerable<TeeClause> Code { get; }

    /// <summary>The ids of the TCB info and of the QE identity for this kind.</summary>
    protected abstract (string Tcb, string Qe) Ids { get; }

    public static IntelQuote Of(ReadOnlyMemory<byte> bytes)
    {
        var fields = new QuoteCursor(bytes);
        var (version, _, type, _) = (fields.U16(), fields.U16(), fields.U32(), fields.U32());
        var (vendor, _) = (fields.Take(16), fields.Take(20));
        if (version is < 3 or > 5 || Convert.ToHexStringLower(vendor.Span) != IntelsQe)
            throw new NotSupportedException($"the quote has version {version}; 3 to 5 of Intel's own quoting enclave are known");

        var (bodyType, stated) = version == 5 ? (fields.U16(), fields.U32()) : (type == SgxType ? 1 : 2, (uint?)null);
        uint length = (type, bodyType) switch
        {
            (SgxType, 1) => SgxReport.Length,
            (TdxType, 2) when version > 3 => TdxQuote.Length,
            (TdxType, 3) => TdxQuote.LengthOf15,
            _ => throw new NotSupportedException("the quote's body is none of SGX, TDX 1.0 or TDX 1.5"),
        };
        Malformed.Unless((stated ?? length) == length, "the quote's body has another length than its type");
        var body = fields.Take(length);
        var signed = bytes[..^fields.Rest.Length];

        // Devices fill a buffer, so anything may follow the signature. Nothing reads it.
        var parts = new Parts(bytes, version, signed, body, new QuoteSignature(version, new(fields.Take(fields.U32()))));
        return type == SgxType ? new SgxQuote(parts) : new TdxQuote(parts);
    }

    internal override TeeVerdict Verify(TeeVerifier verifier)
    {
        var (root, issuer) = (new MakerKey(verifier.Roots.Intel), parts.Signature.Issuer);
        return parts.Signature.Check(root, parts.Signed)
            ?? (IsDebug ? new TeeVerdict(TeeFault.Debug, "it was launched so that the host can debug it") : CheckSettings())
            ?? verifier.CheckStanding("the PCK's CA", issuer, root, needsList: true)
            ?? verifier.CheckStanding("the PCK's certificate", Pck.Certificate, issuer.Key, needsList: true)
            ?? JudgeFirmware(verifier, root);
    }

    internal override IEnumerable<TeeClause> Traits(TeeVerdict verdict, ulong? sealedTcb) =>
        [.. Code, new(Kind, TeeClause.Firmware, $"{verdict.Evaluation}"), new(Kind, TeeClause.Machine, Hex.Encode(Pck.Ppid))];

    /// <summary>The fault of a setting other than debugging; else null.</summary>
    protected virtual TeeVerdict? CheckSettings() => null;

    /// <summary>The levels of the platform and, for TDX, of its module.</summary>
    protected abstract IEnumerable<TcbLevel> LevelsIn(TcbInfo info);

    private TeeVerdict JudgeFirmware(TeeVerifier verifier, MakerKey root)
    {
        var infos = verifier.Collateral.TcbInfos.Where(info => info.Id == Ids.Tcb && info.IsFor(Pck)).ToList();
        if (infos.Count == 0)
            return new(TeeFault.Missing, $"the collateral has no TCB info of {Ids.Tcb} for the FMSPC {Convert.ToHexString(Pck.Fmspc)}");
        var identities = verifier.Collateral.QeIdentities.Where(identity => identity.Id == Ids.Qe).ToList();
        if (identities.Count == 0)
            return new(TeeFault.Missing, $"the collateral has no enclave identity of {Ids.Qe}");

        var (tcb, qe) = (verifier.Newest(infos, info => info.Issued), verifier.Newest(identities, identity => identity.Issued));
        return tcb.Check("the TCB info", verifier, root)
            ?? qe.Check("the QE's identity", verifier, root)
            ?? (
                qe.Describes(parts.Signature.Qe)
                    ? null
                    : new TeeVerdict(TeeFault.Forged, "the quote wasn't made by Intel's quoting enclave")
            )
            ?? TcbLevel.Judge([.. LevelsIn(tcb), qe.LevelOf(parts.Signature.Qe)], verifier.AcceptedAdvisories) with
            {
                Evaluation = Math.Min(tcb.Evaluation, qe.Evaluation),
            };
    }

    internal sealed record Parts(
        ReadOnlyMemory<byte> All,
        int Version,
        ReadOnlyMemory<byte> Signed,
        ReadOnlyMemory<byte> Body,
        QuoteSignature Signature
    );
}

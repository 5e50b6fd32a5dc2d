using System.Buffers.Binary;
using System.Formats.Asn1;
using System.Security.Cryptography;

namespace VaultGrid.Model.Tee;

/// <summary>An attestation report of AMD SEV-SNP (publication 56860, ATTESTATION_REPORT), versions 2 to 5.</summary>
internal sealed class SnpReport : TeeEvidence
{
    public const int Length = 1184;

    private const int SignedLength = 0x2A0;
    private const int NumberField = 72;
    private const int NumberLength = 48;
    private const int TurinFamily = 0x1A;
    private const int LeastPrivilege = 3;
    private const uint MigrationAgent = 1 << 18;
    private const uint Debug = 1 << 19;

    // Extensions of a VCEK or VLEK (publication 57230).
    private const string ProductName = "1.3.6.1.4.1.3704.1.2";
    private const string TcbPart = "1.3.6.1.4.1.3704.1.3.";
    private const string HardwareId = "1.3.6.1.4.1.3704.1.4";

    // The current, reported, committed and launch TCB.
    private static readonly int[] TcbFields = [0x38, 0x180, 0x1E0, 0x1F0];

    // What a demand can ask of the platform: its name, its bit in PLATFORM_INFO, and that bit's value.
    private static readonly (string Name, int Bit, ulong Value)[] PlatformTraits =
    [
        (TeeClause.AliasChecked, 5, 1),
        ("ciphertext-hidden", 4, 1),
        ("smt-off", 0, 0),
    ];

    // Each part of a TCB version: its name, its byte, and the last arc of its extension.
    private static readonly (string Name, int At, int Arc)[] MilanTcb =
    [
        ("boot loader", 0, 1),
        ("TEE", 1, 2),
        ("SNP", 6, 3),
        ("microcode", 7, 8),
    ];
    private static readonly (string Name, int At, int Arc)[] TurinTcb =
    [
        ("FMC", 0, 9),
        ("boot loader", 1, 1),
        ("TEE", 2, 2),
        ("SNP", 3, 3),
        ("microcode", 7, 8),
    ];

    public SnpReport(ReadOnlyMemory<byte> bytes)
        : base(bytes)
    {
        if (Version is < 2 or > 5)
            throw new NotSupportedException($"the SNP report has version {Version}; 2 to 5 are known");
        Malformed.Unless(Number(0x34) == 1, "the report isn't signed by ECDSA on P-384");
        Malformed.Unless(Signer <= 1, "the report is signed by neither a VCEK nor a VLEK");
    }

    public override TeeKind Kind => TeeKind.Snp;

    public override ReadOnlyMemory<byte> Measurement => Bytes.Slice(0x90, 48);

    public override ReadOnlyMemory<byte> Data => Bytes.Slice(0x50, 64);

    public override bool IsDebug => (Policy & Debug) != 0;

    public override string Firmware => string.Join(", ", TcbParts.Select(part => $"{part.Name} {ReportedTcb.Span[part.At]}"));

    public override IReadOnlyList<(string Name, string Value)> Fields =>
        [
            ("version", $"{Version}"),
            ("signer", KeyName.ToLowerInvariant()),
            ("vmpl", $"{Vmpl}"),
            ("guestPolicy", $"0x{Policy:x}"),
            ("platformInfo", $"0x{PlatformInfo:x}"),
            ("guestSvn", $"{Number(4)}"),
            ("reportedTcb", Hex.Encode(ReportedTcb.Span)),
            ("committedTcb", Hex.Encode(Bytes.Span.Slice(0x1E0, 8))),
            ("launchTcb", Hex.Encode(Bytes.Span.Slice(0x1F0, 8))),
            ("hostData", Hex.Encode(Bytes.Span.Slice(0xC0, 32))),
            ("idKeyDigest", Hex.Encode(Bytes.Span.Slice(0xE0, 48))),
            ("chipId", Hex.Encode(ChipId)),
        ];

    /// <summary>The privilege level that asked for the report; 0 is the highest.</summary>
    public uint Vmpl => Number(0x30);

    private uint Version => Number(0);

    private ulong Policy => BinaryPrimitives.ReadUInt64LittleEndian(Bytes.Span[8..]);

    private ulong PlatformInfo => BinaryPrimitives.ReadUInt64LittleEndian(Bytes.Span[0x40..]);

    private uint Signer => (Number(0x48) >> 2) & 7;

    private bool IsByVlek => Signer == 1;

    private string KeyName => IsByVlek ? "VLEK" : "VCEK";

    private ReadOnlyMemory<byte> ReportedTcb => Bytes.Slice(0x180, 8);

    private ReadOnlySpan<byte> ChipId => Bytes.Span.Slice(0x1A0, IsTurin ? 8 : 64);

    // Version 2 names no family, but only Turin's chips have ids of eight bytes.
    private bool IsTurin =>
        Version >= 3 ? Bytes.Span[0x188] == TurinFamily : Bytes.Span.Slice(0x1A0, 64).LastIndexOfAnyExcept((byte)0) is >= 0 and < 8;

    private (string Name, int At, int Arc)[] TcbParts => IsTurin ? TurinTcb : MilanTcb;

    internal override TeeVerdict Verify(TeeVerifier verifier)
    {
        var keys = verifier.CertificatesValidFirst.Where(certificate => certificate.Extension(ProductName) is not null).ToList();
        if (keys.Count == 0)
            return new(TeeFault.Missing, $"the collateral has no certificate of the machine's {KeyName}");
        if (keys.Find(IsSignedBy) is not { } key)
            return new(TeeFault.Forged, $"no {KeyName} in the collateral signed the report; each firmware level has its own");
        return CheckChain(verifier, key)
            ?? CheckMachine(key)
            ?? CheckGuest()
            ?? new(null, $"AMD's {KeyName} signed it. AMD doesn't say which firmware is current: compare the level yourself")
            {
                Product = ProductOf(key),
            };
    }

    internal override IEnumerable<TeeClause> Traits(TeeVerdict verdict, ulong? sealedTcb)
    {
        yield return new(Kind, TeeClause.Measurement, Hex.Encode(Measurement.Span));
        if (Bytes.Span.Slice(0xE0, 48).ContainsAnyExcept((byte)0))
            yield return new(Kind, TeeClause.Signer, $"{Hex.Encode(Bytes.Span.Slice(0xE0, 48))}:{Number(4)}");

        // The lowest counts: the host can go back to the committed level, and the store opens under the one that it was sealed for.
        ulong[] levels =
        [
            .. TcbFields.Select(at => BinaryPrimitives.ReadUInt64LittleEndian(Bytes.Span[at..])),
            sealedTcb ?? ulong.MaxValue,
        ];
        var lowest = TcbParts.Select(part => levels.Min(level => (byte)(level >> (8 * part.At))));
        yield return new(Kind, TeeClause.Firmware, $"{verdict.Product}:{string.Join('.', lowest)}");
        foreach (var trait in PlatformTraits.Where(trait => ((PlatformInfo >> trait.Bit) & 1) == trait.Value))
            yield return new(Kind, TeeClause.Platform, trait.Name);
        if (Vmpl > 0)
            yield return new(Kind, TeeClause.Vmpl, $"{Vmpl}");

        // Only a VCEK's certificate proves the chip.
        if (!IsByVlek && ChipId.ContainsAnyExcept((byte)0))
            yield return new(Kind, TeeClause.Machine, Hex.Encode(ChipId));
    }

    // An IA5String such as "Milan-B0".
    private static string ProductOf(MakerCertificate key) =>
        string.Concat(key.Extension(ProductName)!.Skip(2).Select(letter => (char)letter).TakeWhile(char.IsAsciiLetter)).ToLowerInvariant();

    private uint Number(int at) => BinaryPrimitives.ReadUInt32LittleEndian(Bytes.Span[at..]);

    // r and s are little-endian in fields of 72 bytes, and zeros fill the report.
    private bool IsSignedBy(MakerCertificate key)
    {
        var field = Bytes.Span[SignedLength..];
        if (field[NumberLength..NumberField].ContainsAnyExcept((byte)0) || field[(NumberField + NumberLength)..].ContainsAnyExcept((byte)0))
            return false;
        byte[] signature = [.. field.Slice(NumberField, NumberLength), .. field[..NumberLength]];
        Array.Reverse(signature);
        return key.Key.Signed(Bytes[..SignedLength], signature, HashAlgorithmName.SHA384);
    }

    private TeeVerdict? CheckChain(TeeVerifier verifier, MakerCertificate key)
    {
        var name = IsByVlek ? "AMD's ASVK" : "AMD's ASK";
        if (verifier.CertificatesValidFirst.FirstOrDefault(certificate => certificate.Issued(key)) is not { } issuer)
            return new(TeeFault.Missing, $"the collateral has no certificate of {name} that issued the {KeyName}");
        if (verifier.Roots.Amd.Select(info => new MakerKey(info)).FirstOrDefault(key => key.Signed(issuer.Frame)) is not { } root)
            return new(TeeFault.Untrusted, $"the {KeyName}'s certificate path ends at none of AMD's roots");

        // A VLEK belongs to a provider, not to a chip, so one must not pass for the other.
        if (issuer.CommonName.StartsWith("SEV-VLEK-", StringComparison.Ordinal) != IsByVlek)
            return new(TeeFault.Forged, $"the report names a {KeyName}, but its key wasn't issued by {name}");
        return verifier.CheckStanding(name, issuer, root, needsList: false)
            ?? verifier.CheckPeriod($"the {KeyName}", key.NotBefore, key.NotAfter);
    }

    // Old firmware can't derive a newer level's key, so the certificate is what proves the level.
    private TeeVerdict? CheckMachine(MakerCertificate key)
    {
        foreach (var (name, at, arc) in TcbParts)
        {
            var reported = new AsnWriter(AsnEncodingRules.DER);
            reported.WriteInteger(ReportedTcb.Span[at]);
            if (!reported.EncodedValueEquals(key.Extension($"{TcbPart}{arc}")))
                return new(TeeFault.Forged, $"the report and its {KeyName} name different levels of the {name}");
        }

        // A host may mask the chip's id. The first certificates wrapped it in an OCTET STRING.
        var isMasked = !ChipId.ContainsAnyExcept((byte)0);
        return IsByVlek || isMasked || key.Extension(HardwareId).AsSpan().EndsWith(ChipId)
            ? null
            : new(TeeFault.Forged, "the report and its VCEK name different chips");
    }

    private TeeVerdict? CheckGuest()
    {
        if (Vmpl > LeastPrivilege)
            return new(TeeFault.Unsafe, "the host asked for this report, not the guest");
        if (IsDebug)
            return new(TeeFault.Debug, "the guest's policy lets the host debug it");
        return (Policy & MigrationAgent) == 0 ? null : new(TeeFault.Unsafe, "the guest's policy lets a migration agent copy its memory");
    }
}

using VaultGrid.Model.Certificates;
using VaultGrid.Model.Tee;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// What an enclave says it is: what it rests on and which program it runs. Its D key signs it, with the asker's nonce; a TPM signs a quote
/// over it too, and a TEE its evidence.
/// </summary>
/// <remarks>
/// Without a quote or evidence it is the enclave's own word: it tells operators that a node was set up otherwise than meant, and somebody
/// with root on that host can make an enclave lie.
/// A quote shows which PCR values the TPM had, and that its D key's owner asked for it.
/// </remarks>
/// <param name="Node">The enclave's node.</param>
/// <param name="Adapter">What it rests on: <c>software</c>, <c>pkcs11</c>, <c>tpm</c>.</param>
/// <param name="Software">The program's version.</param>
/// <param name="Measurement">SHA-256 over the program's files (<see cref="MeasurementOf"/>).</param>
/// <param name="DeviceKey">SHA-256 of its D key.</param>
/// <param name="Time">When, by its clock.</param>
/// <param name="Nonce">The asker's nonce.</param>
/// <param name="Quote">A TPM's quote whose extra data is the hash of this document without it; null where there is no TPM.</param>
public sealed record Attestation(
    NodeId Node,
    string Adapter,
    string Software,
    Hash256 Measurement,
    Hash256 DeviceKey,
    DateTimeOffset Time,
    ReadOnlyMemory<byte> Nonce,
    TpmQuote? Quote = null
)
{
    private const int TextLimit = 128;

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/attestation\0"u8;

    private static ReadOnlySpan<byte> TagWithEvidence => "VaultGrid/v2/attestation\0"u8;

    /// <summary>The evidence of its TEE, which makes the document one of version 2; null where there is no TEE.</summary>
    public TeeProof? Tee { get; init; }

    /// <summary>The bytes that the D key signs.</summary>
    public byte[] ToBytes()
    {
        var writer = Body(Tee is null ? Tag : TagWithEvidence).List<TpmQuote>(Quote is { } quote ? [quote] : [], TpmQuote.Write);
        Tee?.Write(writer);
        return writer.ToArray();
    }

    /// <summary>What a TPM is asked to quote: SHA-256 of the document without a quote and without evidence.</summary>
    public Hash256 Quoted() => Hash256.Sha256((this with { Quote = null, Tee = null }).ToBytes());

    /// <summary>What a TEE's evidence is over: SHA-256 of all but the quote, the evidence itself and its collateral.</summary>
    public Hash256 Evidenced()
    {
        var writer = Body("VaultGrid/v1/tee-data\0"u8);
        Tee?.WriteClaims(writer);
        return Hash256.Sha256(writer.Written);
    }

    /// <summary>Reads an attestation, and checks that a device signed it of itself; <c>node.unattested</c>.</summary>
    /// <param name="statement">Its bytes.</param>
    /// <param name="signature">The signature over them.</param>
    /// <param name="device">The device's certificate, whose chain is the caller's to check.</param>
    public static Outcome<Attestation> Verify(ReadOnlySpan<byte> statement, ReadOnlySpan<byte> signature, RoleCertificate device)
    {
        ArgumentNullException.ThrowIfNull(device);
        if (!Parse(statement).Is(out var said, out var refusal))
            return refusal;
        if (!device.Key.VerifiesStatement(statement, signature))
            return new Refusal(RefusalCode.NodeUnattested, "the signature of the device key is not over the attestation");
        return said.Node == device.Identity.Node && said.DeviceKey == device.Key.Hash
            ? said
            : new Refusal(RefusalCode.NodeUnattested, "the attestation is of another node or device key");
    }

    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    public static Outcome<Attestation> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var hasEvidence = bytes.StartsWith(TagWithEvidence);
        if (!PublicBytes.Equal(reader.Fixed(Tag.Length), hasEvidence ? TagWithEvidence : Tag))
            reader.Fail("it does not start with its tag");
        var (cluster, node) = (reader.U32(), reader.U32());
        if (cluster == 0 || node == 0)
            reader.Fail("a node's number is 0");
        var attestation = new Attestation(
            reader.Failed ? default : new NodeId(new ClusterId(cluster), node),
            reader.Text(TextLimit),
            reader.Text(TextLimit),
            reader.Hash(),
            reader.Hash(),
            reader.Time(),
            reader.Bytes(AuditHead.LongestNonce).ToArray(),
            reader.List(1, TpmQuote.Read) is [var quote] ? quote : null
        )
        {
            Tee = hasEvidence ? TeeProof.ReadFrom(ref reader) : null,
        };
        return reader.End("an attestation", out var refusal) ? attestation : refusal;
    }

    /// <summary>
    /// The measurement of a program: SHA-256 over its files in order of their names, each as name behind its length and SHA-256 of its
    /// content.
    /// </summary>
    /// <param name="files">Name without folder, and SHA-256 of the content.</param>
    public static Hash256 MeasurementOf(IEnumerable<(string Name, Hash256 Content)> files)
    {
        ArgumentNullException.ThrowIfNull(files);
        var writer = new WireWriter().Fixed("VaultGrid/v1/measurement\0"u8);
        foreach (var (name, content) in files.OrderBy(file => file.Name, StringComparer.Ordinal))
            writer.Text(name).Hash(content);
        return Hash256.Sha256(writer.Written);
    }

    private WireWriter Body(ReadOnlySpan<byte> tag) =>
        new WireWriter()
            .Fixed(tag)
            .U32(Node.Cluster.Number)
            .U32(Node.Index)
            .Text(Adapter)
            .Text(Software)
            .Hash(Measurement)
            .Hash(DeviceKey)
            .Time(Time)
            .Bytes(Nonce.Span);
}

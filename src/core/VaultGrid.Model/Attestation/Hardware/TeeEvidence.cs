namespace VaultGrid.Model.Tee;

/// <summary>The kinds of trusted execution environment.</summary>
public enum TeeKind
{
    /// <summary>A virtual machine under AMD SEV-SNP.</summary>
    Snp,

    /// <summary>A virtual machine under Intel TDX.</summary>
    Tdx,

    /// <summary>An enclave of Intel SGX.</summary>
    Sgx,
}

/// <summary>
/// What a processor signed about the code that it runs. Nothing in it counts before <see cref="TeeVerifier"/> accepts it.
/// </summary>
public abstract class TeeEvidence
{
    /// <summary>The most bytes: the limit of Linux's interface for reports.</summary>
    public const int Limit = 32 * 1024;

    private protected TeeEvidence(ReadOnlyMemory<byte> bytes) => Bytes = bytes;

    /// <summary>The environment.</summary>
    public abstract TeeKind Kind { get; }

    /// <summary>The hash of what was launched: SNP's measurement, MRTD or MRENCLAVE.</summary>
    public abstract ReadOnlyMemory<byte> Measurement { get; }

    /// <summary>The 64 bytes that the measured code had signed with it.</summary>
    public abstract ReadOnlyMemory<byte> Data { get; }

    /// <summary>True if the host can read or change the memory.</summary>
    public abstract bool IsDebug { get; }

    /// <summary>The security versions of the machine's firmware, in words.</summary>
    public abstract string Firmware { get; }

    /// <summary>The other fields that a person may compare, as numbers or 0x hex, by names in camel case.</summary>
    public abstract IReadOnlyList<(string Name, string Value)> Fields { get; }

    private protected ReadOnlyMemory<byte> Bytes { get; }

    /// <summary>Reads an SNP report, Azure's report around one, or a TDX or SGX quote.</summary>
    /// <returns>The evidence; <c>input.too-large</c>, <c>input.malformed</c> or <c>input.unsupported</c>.</returns>
    public static Outcome<TeeEvidence> Parse(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > Limit)
            return new Refusal(RefusalCode.InputTooLarge, $"evidence has at most {Limit} bytes");
        try
        {
            // A quote's version is followed by its key's type; a report's has four bytes.
            return bytes switch
            {
                [(byte)'H', (byte)'C', (byte)'L', (byte)'A', ..] => new AzureReport(bytes.ToArray()),
                [_, 0, 0, 0, ..] when bytes.Length == SnpReport.Length => new SnpReport(bytes.ToArray()),
                [_, 0, 2, 0, ..] => (TeeEvidence)IntelQuote.Of(bytes.ToArray()),
                _ => new Refusal(
                    RefusalCode.InputMalformed,
                    $"expected the bytes of an SNP report ({SnpReport.Length}), of Azure's HCL report, or of a TDX or SGX quote with ECDSA"
                ),
            };
        }
        catch (NotSupportedException unknown)
        {
            return new Refusal(RefusalCode.InputUnsupported, unknown.Message);
        }
        catch (Exception fault) when (Malformed.Is(fault))
        {
            return Malformed.Refusal("the evidence", fault);
        }
    }

    /// <summary>The bytes that it was read from.</summary>
    public byte[] ToBytes() => Bytes.ToArray();

    /// <summary>Verifies it as its maker prescribes.</summary>
    internal abstract TeeVerdict Verify(TeeVerifier verifier);

    /// <summary>The clauses that describe it: always its measurement and its firmware.</summary>
    /// <param name="verdict">What verifying it found.</param>
    /// <param name="sealedTcb">See <see cref="TeeProof.SealedTcb"/>.</param>
    internal abstract IEnumerable<TeeClause> Traits(TeeVerdict verdict, ulong? sealedTcb);
}

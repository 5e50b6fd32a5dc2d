using System.Text;
using VaultGrid.Model.Tee;

namespace VaultGrid.Enclave;

/// <summary>
/// What the hardware says of this very program, read in any version. Only verifiers are strict: an enclave that refused its own report
/// after a firmware update would lose its store, since a build that knows the new version has another measurement.
/// </summary>
internal sealed class OwnReport
{
    private const int AzureHeader = 0x20;

    private readonly Layout _layout;

    private OwnReport(TeeKind kind, byte[] bytes, int bodyAt, Outcome<TeeEvidence> strict)
    {
        (Kind, Bytes, Body, _layout) = (kind, bytes, bytes.AsMemory(bodyAt), LayoutOf(kind));
        Firmware = strict.Is(out var known, out var refusal) ? known.Firmware : "not known";
        Warning = refusal is null
            ? null
            : $"this build can't verify the machine's evidence ({refusal.Detail}). The enclave runs, but meets no cluster's demand "
                + "until the verifiers are upgraded";
    }

    public TeeKind Kind { get; }

    /// <summary>All that the hardware gave.</summary>
    public ReadOnlyMemory<byte> Bytes { get; }

    /// <summary>From SNP's report, or the body of Intel's quote, to the end.</summary>
    public ReadOnlyMemory<byte> Body { get; }

    public ReadOnlyMemory<byte> Measurement => Body[_layout.Measurement];

    public bool IsDebug => (Body.Span[_layout.DebugAt] & _layout.DebugMask) != 0;

    /// <summary>The firmware's levels in words.</summary>
    public string Firmware { get; }

    /// <summary>Why verifiers of this build would not read it; null if they would.</summary>
    public string? Warning { get; }

    /// <summary>Reads the answer of a device that was given some data.</summary>
    /// <exception cref="AdapterException">It is of another kind, or isn't over these data.</exception>
    public static OwnReport Read(TeeKind kind, byte[] bytes, ReadOnlySpan<byte> data)
    {
        var strict = TeeEvidence.Parse(bytes);
        if (strict.Is(out var known, out var refusal) && known.Kind != kind)
            throw new AdapterException($"the device of {kind} gave evidence of {known.Kind}");

        // The kernel takes the data when their file is closed, and drops any error.
        var bodyAt = FindBody(kind, bytes, data);
        if (bodyAt >= 0 && bytes.Length - bodyAt >= LayoutOf(kind).Length)
            return new OwnReport(kind, bytes, bodyAt, strict);
        throw new AdapterException(
            refusal is null
                ? "the TEE's evidence is over other data than it was given"
                : $"the TEE's answer is no evidence: {refusal.Detail}"
        );
    }

    // Headers have grown from version to version, and bodies only at their end. So the data, which are fresh, show where the body begins.
    private static int FindBody(TeeKind kind, byte[] bytes, ReadOnlySpan<byte> data)
    {
        if (!bytes.AsSpan().StartsWith("HCLA"u8))
            return bytes.AsSpan().IndexOf(data) - LayoutOf(kind).DataAt;

        // Azure's report is over claims, which have the data in hex.
        return Encoding.Latin1.GetString(bytes).Contains(Hex.Encode(data)[2..], StringComparison.OrdinalIgnoreCase) ? AzureHeader : -1;
    }

    // AMD's ATTESTATION_REPORT up to its launch TCB, and the bodies of Intel's quotes.
    private static Layout LayoutOf(TeeKind kind) =>
        kind switch
        {
            TeeKind.Snp => new(Length: 0x1F8, DataAt: 0x50, Measurement: 0x90..0xC0, DebugAt: 0x0A, DebugMask: 0x08),
            TeeKind.Tdx => new(Length: 0x248, DataAt: 0x208, Measurement: 0x88..0xB8, DebugAt: 0x78, DebugMask: 0xFF),
            _ => new(Length: 0x180, DataAt: 0x140, Measurement: 0x40..0x60, DebugAt: 0x30, DebugMask: 0x02),
        };

    private readonly record struct Layout(int Length, int DataAt, Range Measurement, int DebugAt, byte DebugMask);
}

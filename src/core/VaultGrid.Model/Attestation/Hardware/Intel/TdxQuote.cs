using System.Buffers.Binary;

namespace VaultGrid.Model.Tee;

/// <summary>The quote of a TDX trust domain (TD).</summary>
internal sealed class TdxQuote(IntelQuote.Parts parts) : IntelQuote(parts)
{
    public const int Length = 584;
    public const int LengthOf15 = 648;

    private const int Register = 48;

    // Any of the lowest eight attributes makes a TD untrusted.
    private const ulong UnderDebug = 0xFF;
    private const ulong SeptVeDisable = 1 << 28;
    private const ulong Migratable = 1 << 29;

    public override TeeKind Kind => TeeKind.Tdx;

    public override ReadOnlyMemory<byte> Measurement => Body.Slice(0x88, Register);

    public override ReadOnlyMemory<byte> Data => Body.Slice(0x208, 64);

    public override bool IsDebug => (Attributes & UnderDebug) != 0;

    public override string Firmware => $"{base.Firmware}, TDX components {string.Join('.', Components)}";

    protected override IEnumerable<(string Name, string Value)> BodyFields =>
        [
            .. Enumerable.Range(0, 4).Select(index => ($"rtmr{index}", Rtmr(index))),
            ("mrconfigid", RegisterAt(0xB8)),
            ("mrowner", RegisterAt(0xE8)),
            ("mrseam", RegisterAt(0x10)),
            ("attributes", $"0x{Attributes:x}"),
        ];

    // MRTD covers the firmware alone. Kernel, initrd and command line are in the first three registers.
    protected override IEnumerable<TeeClause> Code =>
        [new(Kind, TeeClause.Measurement, string.Join(':', [Hex.Encode(Measurement.Span), Rtmr(0), Rtmr(1), Rtmr(2)]))];

    protected override (string Tcb, string Qe) Ids => ("TDX", "TD_QE");

    private ulong Attributes => BinaryPrimitives.ReadUInt64LittleEndian(Body.Span[0x78..]);

    // TEE_TCB_SVN, as it was at the launch: a later update of the module doesn't undo what the old one allowed.
    private int[] Components => [.. Body.Span[..PckCertificate.ComponentCount].ToArray().Select(svn => (int)svn)];

    protected override TeeVerdict? CheckSettings()
    {
        if ((Attributes & SeptVeDisable) == 0)
            return new(TeeFault.Unsafe, "SEPT_VE_DISABLE is off, so the host can raise exceptions in the TD");

        // Providers bind a service TD to every guest. The TDX module exports nothing to it without this attribute.
        return (Attributes & Migratable) != 0 ? new(TeeFault.Unsafe, "a service TD can migrate the TD's memory") : null;
    }

    protected override IEnumerable<TcbLevel> LevelsIn(TcbInfo info) =>
        [info.LevelOf(Pck, Components), info.LevelOfModule(Components, Body.Slice(0x40, Register), Body.Slice(0x70, 8))];

    private string Rtmr(int index) => RegisterAt(0x148 + (index * Register));

    private string RegisterAt(int at) => Hex.Encode(Body.Span.Slice(at, Register));
}

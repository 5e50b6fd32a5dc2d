namespace VaultGrid.Testing.Tee;

/// <summary>A quote of TDX 1.5, version 5.</summary>
public sealed class MadeTdx : MadeQuote
{
    public MadeTdx(DateTimeOffset? at = null)
        : base(at ?? Issuer.Now, "TDX", "TD_QE")
    {
        Body.AsSpan(0, 16).Fill(5);
        (Body[1], Body[0x7B]) = (1, 0x10);
    }

    public override byte[] Body { get; } = new byte[648];

    protected override byte[] HeaderAndBody() => [5, 0, 2, 0, 0x81, .. new byte[7], .. Vendor, .. new byte[20], 3, 0, .. Sized(Body)];

    protected override byte[] Certification(byte[] qe) => [6, 0, .. Sized(qe)];
}

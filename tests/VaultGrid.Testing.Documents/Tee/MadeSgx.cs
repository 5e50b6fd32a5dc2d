namespace VaultGrid.Testing.Tee;

/// <summary>A quote of SGX, version 3.</summary>
public sealed class MadeSgx(DateTimeOffset? at = null) : MadeQuote(at ?? Issuer.Now, "SGX", "QE")
{
    public override byte[] Body { get; } = new byte[384];

    protected override byte[] HeaderAndBody() => [3, 0, 2, 0, .. new byte[8], .. Vendor, .. new byte[20], .. Body];

    protected override byte[] Certification(byte[] qe) => qe;
}

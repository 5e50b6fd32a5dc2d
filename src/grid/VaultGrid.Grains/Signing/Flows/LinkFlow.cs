namespace VaultGrid.Grains.Signing;

/// <summary>The making of a link (Dkls/SPEC.md, "Link"): two holders exchange one packet each. It runs as a presignature does.</summary>
internal sealed class LinkFlow : ISessionFlow
{
    public static LinkFlow Instance { get; } = new();

    public string Protocol => "dkls-link";

    public bool HasLinks => true;

    public Outcome<IExpectedSignature> Expect(ThresholdKey key, SigningJob job) =>
        throw new InvalidOperationException("A link signs nothing.");
}

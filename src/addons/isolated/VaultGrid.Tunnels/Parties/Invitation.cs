namespace VaultGrid.Tunnels;

/// <summary>A platform's signed word that one device may enrol as a user's.</summary>
public sealed record Invitation(PlatformCard Platform, string User, DateTimeOffset Expires, Hash256 Serial, byte[] Signature)
    : IWired<Invitation>
{
    private const string Label = "VAULTGRID INVITATION";

    public byte[] Statement => Tagged.Statement("remote-invitation", Terms(new WireWriter()).Written);

    public static Invitation Read(ref WireReader reader) =>
        new(
            Card.ReadAs<PlatformCard>(ref reader),
            reader.Name(),
            reader.Time(),
            reader.Hash(),
            reader.Fixed(Ed25519.SignatureLength).ToArray()
        );

    public static Outcome<Invitation> FromText(string text) => Armor.Open<Invitation>(Label, text);

    public string ToText() => Armor.Write(Label, this);

    public void Write(WireWriter writer) => Terms(writer).Fixed(Signature);

    private WireWriter Terms(WireWriter writer) => writer.Put<Card>(Platform).Text(User).Time(Expires).Hash(Serial);
}

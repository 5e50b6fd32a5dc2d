namespace VaultGrid.Tunnels;

/// <summary>A whole key as a file: its seed sealed to a recovery key, and in the clear what that seal vouches for.</summary>
/// <param name="Node">Who sealed it.</param>
/// <param name="Recipient">Who opens it.</param>
/// <param name="Time">When, by the node's clock.</param>
/// <param name="Key">The key's public side.</param>
/// <param name="Devices">Its approvers at that time. They have no say when it comes back.</param>
/// <param name="Rules">Its rules at that time.</param>
/// <param name="Box">A <see cref="KeyBox"/> under <see cref="Context"/>.</param>
public sealed record KeyExport(
    PublicIdentity Node,
    RecoveryCard Recipient,
    DateTimeOffset Time,
    KeyView Key,
    DeviceSet Devices,
    KeyRules? Rules,
    byte[] Box
) : IWired<KeyExport>
{
    private const string Label = "VAULTGRID KEY EXPORT";

    /// <summary>Covers all but the box.</summary>
    public Hash256 Context => Hash256.Of("remote-export", (this with { Box = [] }).ToBytes());

    public static KeyExport Read(ref WireReader reader) =>
        new(
            PublicIdentity.Read(ref reader),
            Card.ReadAs<RecoveryCard>(ref reader),
            reader.Time(),
            KeyView.Read(ref reader),
            DeviceSet.Read(ref reader),
            reader.Optional<KeyRules>(),
            reader.Bytes(KeyBox.Limit).ToArray()
        );

    public static Outcome<KeyExport> FromText(string text) => Armor.Open<KeyExport>(Label, text);

    public string ToText() => Armor.Write(Label, this);

    public void Write(WireWriter writer) =>
        writer.Put(Node).Put<Card>(Recipient).Time(Time).Put(Key).Put(Devices).Optional(Rules).Bytes(Box);

    /// <summary>The BIP-32 seed, which the caller disposes of; or <c>call.invalid</c>.</summary>
    public Outcome<SecretBytes> Open(SecretIdentity recovery) =>
        recovery.Public == Recipient.Identity
            ? KeyBox.Open(recovery, Node, Context, Box)
            : new Refusal(
                RefusalCode.CallInvalid,
                $"'{Key.Name}' was exported to another recovery key: '{Recipient.Name}' {Recipient.Fingerprint}"
            );
}

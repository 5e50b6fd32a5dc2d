namespace VaultGrid.Tunnels;

/// <summary>What people hand each other so that their machines know each other: a name and public keys.</summary>
public abstract record Card(string Name, PublicIdentity Identity) : IWired<Card>
{
    private const string Label = "VAULTGRID CARD";

    /// <summary>Covers the whole card: what two people compare.</summary>
    public Hash256 Fingerprint => Hash256.Of("remote-card", this.ToBytes());

    /// <summary><c>device</c>, <c>platform</c>, <c>node</c> or <c>recovery</c>.</summary>
    public abstract string Kind { get; }

    public static Card Read(ref WireReader reader)
    {
        var (kind, name, identity) = (reader.Text(16), reader.Name(), PublicIdentity.Read(ref reader));
        return kind switch
        {
            "device" => new DeviceCard(name, identity),
            "recovery" => new RecoveryCard(name, identity),
            "platform" => new PlatformCard(name, identity, reader.Valid(PlatformCard.CheckAddress(reader.Text(300)))),
            "node" => new NodeCard(name, identity, LamportPublicKey.Read(ref reader), PublicIdentity.Read(ref reader), reader.Flag()),
            _ => reader.Unknown<Card>("a card"),
        };
    }

    public static T ReadAs<T>(ref WireReader reader)
        where T : Card => Read(ref reader) as T ?? reader.Unknown<T>("a card");

    public static Outcome<T> FromText<T>(string text)
        where T : Card =>
        Armor
            .Open<Card>(Label, text)
            .Then<T>(card =>
                card is T wanted
                    ? wanted
                    : new Refusal(
                        RefusalCode.InputMalformed,
                        $"this is the card of the {card.Kind} '{card.Name}'; one of another kind is needed here"
                    )
            );

    public string ToText() => Armor.Write(Label, this);

    public virtual void Write(WireWriter writer) => writer.Text(Kind).Text(Name).Put(Identity);
}

/// <summary>A user's device.</summary>
public sealed record DeviceCard(string Name, PublicIdentity Identity) : Card(Name, Identity)
{
    public override string Kind => "device";
}

/// <summary>A user's recovery key, to which keys are exported.</summary>
public sealed record RecoveryCard(string Name, PublicIdentity Identity) : Card(Name, Identity)
{
    public override string Kind => "recovery";
}

/// <summary>A platform, and where it listens: <c>host:port</c>.</summary>
public sealed record PlatformCard(string Name, PublicIdentity Identity, string Address) : Card(Name, Identity)
{
    public override string Kind => "platform";

    public Uri Endpoint => new($"tcp://{Address}");

    public static Outcome<string> CheckAddress(string address) =>
        Uri.TryCreate($"tcp://{address}", UriKind.Absolute, out var uri)
        && uri.Port > 0
        && uri.Authority.Equals(address, StringComparison.OrdinalIgnoreCase)
            ? address
            : new Refusal(RefusalCode.InputMalformed, "an address is host:port, such as platform.example.com:7450");

    public override void Write(WireWriter writer)
    {
        base.Write(writer);
        writer.Text(Address);
    }
}

/// <summary>
/// An isolated node: the keys of its inner part, those of its outer part, and whether it tells platforms a <see cref="Meter"/>.
/// </summary>
public sealed record NodeCard(string Name, PublicIdentity Identity, LamportPublicKey Lamport, PublicIdentity Outer, bool IsMetered)
    : Card(Name, Identity)
{
    public override string Kind => "node";

    public override void Write(WireWriter writer)
    {
        base.Write(writer);
        writer.Put(Lamport).Put(Outer).Flag(IsMetered);
    }
}

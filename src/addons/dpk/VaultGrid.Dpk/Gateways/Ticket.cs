using System.Security.Cryptography;
using Hpke = VaultGrid.Crypto.Hpke;

namespace VaultGrid.Dpk;

/// <summary>A gateway's word to a server that a constrained device has a key. Only the server can read the key in it.</summary>
public sealed record Ticket
{
    /// <summary>How long it can be redeemed.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    private const string Prefix = "dpk-ticket1.",
        KeyTag = "dpk-ticket-key";
    private const int SignatureLimit = 72;

    private Ticket(DeviceId gateway, DeviceId device, DeviceId server, DateTimeOffset expires, Hash256 nonce) =>
        (Gateway, Device, Server, Expires, Nonce) = (gateway, device, server, expires, nonce);

    /// <summary>Who signed it.</summary>
    public DeviceId Gateway { get; }

    /// <summary>Who has the key.</summary>
    public DeviceId Device { get; }

    /// <summary>Who can open it.</summary>
    public DeviceId Server { get; }

    /// <summary>When it runs out.</summary>
    public DateTimeOffset Expires { get; }

    /// <summary>Without the signature, which anybody can turn into a second valid one.</summary>
    internal Hash256 Hash => Hash256.Sha256(Body().Written);

    private Hash256 Nonce { get; }

    private byte[] SealedKey { get; init; } = [];

    private byte[] Signature { get; init; } = [];

    /// <summary>Reads one. Nothing in it is checked yet.</summary>
    public static Outcome<Ticket> Parse(string text) =>
        PrefixedText
            .Decode(Prefix, text)
            .Then<Ticket>(bytes =>
            {
                var reader = new WireReader(bytes);
                var ticket = new Ticket(
                    DeviceId.Read(ref reader),
                    DeviceId.Read(ref reader),
                    DeviceId.Read(ref reader),
                    reader.Time(),
                    reader.Hash()
                )
                {
                    SealedKey = reader.Fixed(Hpke.Overhead + Secrets.Length).ToArray(),
                    Signature = reader.Bytes(SignatureLimit).ToArray(),
                };
                return reader.End("the ticket", out var refusal) ? ticket : refusal;
            });

    /// <summary>What the device passes on.</summary>
    public override string ToString() => PrefixedText.Encode(Prefix, Body().Bytes(Signature).Written);

    internal static (Ticket Ticket, PreSharedKey Key) Issue(
        DpkNetwork network,
        DeviceId gateway,
        DeviceKeys keys,
        DeviceId device,
        DeviceId server,
        DevicePublicKey serverKey,
        DateTimeOffset now
    )
    {
        var ks = SecretBytes.Random(Secrets.Length);
        var ticket = new Ticket(
            gateway,
            device,
            server,
            DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds()) + Lifetime,
            new Hash256(RandomNumberGenerator.GetBytes(Hash256.Length))
        );

        // Sealed under the header, so that another gateway can't sign this key as its own device's.
        ticket = ticket with { SealedKey = Hpke.Seal(serverKey.Agreement, network.Statement(KeyTag, ticket.Header().Written), ks) };
        return (ticket with { Signature = keys.Signing.Sign(ticket.Statement(network)) }, ticket.KeyWith(server, ks, isInitiator: true));
    }

    internal bool IsSignedBy(DevicePublicKey gateway, DpkNetwork network) => gateway.Signing.Verify(Statement(network), Signature);

    internal Outcome<PreSharedKey> Open(DpkNetwork network, DeviceKeys keys) =>
        Hpke.Open(keys.Agreement, network.Statement(KeyTag, Header().Written), SealedKey).Is(out var ks, out _)
            ? KeyWith(Device, ks, isInitiator: false)
            : new Refusal(RefusalCode.DpkReplaced, $"the ticket is sealed to another key than {Server} has");

    private PreSharedKey KeyWith(DeviceId peer, SecretBytes ks, bool isInitiator) =>
        new(peer, Hash, ks, isInitiator, Expires - Lifetime + PreSharedKey.Lifetime);

    private WireWriter Header() =>
        new WireWriter().Text(Gateway.ToString()).Text(Device.ToString()).Text(Server.ToString()).Time(Expires).Hash(Nonce);

    private WireWriter Body() => Header().Fixed(SealedKey);

    private byte[] Statement(DpkNetwork network) => network.Statement("dpk-ticket", Body().Written);
}

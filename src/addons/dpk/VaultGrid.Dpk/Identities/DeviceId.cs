using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Dpk;

/// <summary>What an identity is, and so how control of it is proven.</summary>
public enum DeviceIdKind
{
    /// <summary>Not addressable: it goes to whoever registers it first.</summary>
    Uuid,

    /// <summary>A domain name: proven by a DNS record or a file.</summary>
    Domain,

    /// <summary>An IPv4 or IPv6 address: proven by a file.</summary>
    Address,
}

/// <summary>A device's identity, in the one spelling under which the registry knows it.</summary>
public sealed record DeviceId
{
    /// <summary>The most characters: those of a domain name.</summary>
    public const int Limit = 253;

    private const string HolderMark = "ce",
        SubscriberMark = "51";

    private readonly string _text;

    private DeviceId(DeviceIdKind kind, string text) => (Kind, _text) = (kind, text);

    /// <summary>What it is.</summary>
    public DeviceIdKind Kind { get; }

    /// <summary>Keccak-256 of the text: the contract's key for it.</summary>
    public Hash256 Hash => new(Keccak256.Hash(Encoding.ASCII.GetBytes(_text)));

    /// <summary>True for the UUIDs that are kept for SIM cards: version 8, beginning with the mark.</summary>
    internal bool IsOfSubscriber =>
        Kind == DeviceIdKind.Uuid && Guid.Parse(_text).Version == 8 && _text.StartsWith(SubscriberMark, StringComparison.Ordinal);

    /// <summary>Draws a UUID.</summary>
    public static DeviceId NewUuid() => Uuid(RandomNumberGenerator.GetBytes(16), version: 4);

    /// <summary>The UUID of a certificate's holder: the same for every certificate that gives this identity under this root.</summary>
    public static DeviceId OfHolder(CertificateIdentity holder, RoleCertificate root) =>
        Derived(HolderMark, Tagged.Hash("dpk-holder", [.. root.Key.SpkiHash.Span, .. Encoding.UTF8.GetBytes(holder.Uri)]));

    /// <summary>The UUID of a SIM card, by its private identity (IMPI).</summary>
    public static DeviceId OfSubscriber(string impi) =>
        Derived(SubscriberMark, Tagged.Hash("dpk-subscriber", Encoding.UTF8.GetBytes(impi)));

    /// <summary>Reads a UUID, a domain name or an IP address, in upper or lower case.</summary>
    public static Outcome<DeviceId> Parse(string? text)
    {
        if (text is null || !Ascii.IsValid(text))
            return Malformed;
        text = text.Trim().ToLowerInvariant();
        if (Guid.TryParseExact(text, "D", out var uuid))
            return new DeviceId(DeviceIdKind.Uuid, uuid.ToString());
        if (IPAddress.TryParse(text, out var address))
        {
            // The platform also takes "1", octal parts, zones and ports, which other software reads differently.
            var isPlain =
                address.AddressFamily == AddressFamily.InterNetwork
                    ? address.ToString() == text
                    : !address.IsIPv4MappedToIPv6 && !text.AsSpan().ContainsAny('%', '[');
            return isPlain ? new DeviceId(DeviceIdKind.Address, address.ToString()) : Malformed;
        }

        var name = text.EndsWith('.') ? text[..^1] : text;
        var labels = name.Split('.');
        return name.Length <= Limit && labels.Length > 1 && labels.All(IsLabel) && char.IsAsciiLetter(labels[^1][0])
            ? new DeviceId(DeviceIdKind.Domain, name)
            : Malformed;
    }

    /// <inheritdoc/>
    public override string ToString() => _text;

    /// <summary>In a message only the one spelling counts.</summary>
    internal static DeviceId Read(ref WireReader reader)
    {
        var text = reader.Text(Limit);
        if (Parse(text).Is(out var id, out _) && id._text == text)
            return id;
        reader.Fail("an identity is malformed");
        return new DeviceId(DeviceIdKind.Uuid, Guid.Empty.ToString());
    }

    private static Refusal Malformed =>
        new(
            RefusalCode.InputMalformed,
            "an identity is a UUID, an IP address or a domain name such as pump.example.com, without scheme or port; write an international name in its xn-- form"
        );

    private static bool IsLabel(string label) =>
        label.Length is > 0 and < 64
        && label[0] != '-'
        && label[^1] != '-'
        && label.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-');

    private static DeviceId Derived(string mark, Hash256 hash) =>
        Uuid([.. Convert.FromHexString(mark), .. hash.ToArray()[..15]], version: 8);

    // With the version and variant bits of RFC 9562.
    private static DeviceId Uuid(byte[] bytes, int version)
    {
        (bytes[6], bytes[8]) = ((byte)((version << 4) | (bytes[6] & 0x0f)), (byte)(0x80 | (bytes[8] & 0x3f)));
        return new DeviceId(DeviceIdKind.Uuid, new Guid(bytes, bigEndian: true).ToString());
    }
}

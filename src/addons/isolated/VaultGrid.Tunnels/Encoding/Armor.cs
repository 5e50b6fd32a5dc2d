using System.Security.Cryptography;

namespace VaultGrid.Tunnels;

/// <summary>Values as text that survives mail and clipboards: PEM around a version, the value and a checksum.</summary>
internal static class Armor
{
    private const byte Version = 1;
    private const int ChecksumLength = 4;

    public static string Write<T>(string label, T value)
        where T : IWired<T>
    {
        var body = new WireWriter().U8(Version).Put(value);
        return PemEncoding.WriteString(label, body.Fixed(Checksum(body.Written)).Written) + "\n";
    }

    public static Outcome<T> Open<T>(string label, string text)
        where T : IWired<T>
    {
        if (!PemEncoding.TryFind(text, out var fields))
            return new Refusal(RefusalCode.InputMalformed, $"there is no whole block '-----BEGIN {label}-----' in it");
        if (text[fields.Label] != label)
            return new Refusal(RefusalCode.InputMalformed, $"it holds a {text[fields.Label]}, not a {label}");
        var bytes = Convert.FromBase64String(text[fields.Base64Data]).AsSpan();
        if (bytes.Length <= ChecksumLength || !PublicBytes.Equal(Checksum(bytes[..^ChecksumLength]), bytes[^ChecksumLength..]))
            return new Refusal(RefusalCode.InputMalformed, "it was damaged on its way: copy it again");
        return bytes[0] == Version
            ? Wired.Parse<T>(bytes[1..^ChecksumLength])
            : new Refusal(RefusalCode.InputUnsupported, "a newer version of VaultGrid wrote it");
    }

    private static byte[] Checksum(ReadOnlySpan<byte> body) => SHA256.HashData(body)[..ChecksumLength];
}

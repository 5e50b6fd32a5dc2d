using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Tron;

/// <summary>An address of Tron: the 20 bytes that Ethereum has for the same key, behind the byte 0x41, in Base58 with a checksum.</summary>
internal static class TronAddress
{
    public const byte Prefix = 0x41;
    public const string Fault = "an address is not the byte 0x41 and 20 more";

    public static string Of(EthereumAddress account) => Base58Address.Encode(Prefix, account.AsSpan());

    /// <summary>The account in an address as transactions hold it; null for any other bytes.</summary>
    public static EthereumAddress? From(ReadOnlySpan<byte> bytes) =>
        bytes is [Prefix, .. { Length: EthereumAddress.Size } account] ? new EthereumAddress(account) : null;

    /// <summary>The account in an address's one spelling; null for any other text.</summary>
    public static EthereumAddress? Parse(string text)
    {
        Span<byte> account = stackalloc byte[EthereumAddress.Size];
        return text is ['T', ..] && Base58Address.TryDecode(text, out var version, account) && version == Prefix
            ? new EthereumAddress(account)
            : null;
    }

    /// <summary>Reads an address as people paste it, also in the hex of Tron's nodes. With 0x it would be one of Ethereum.</summary>
    public static Outcome<string> Read(string? text)
    {
        var address = PastedText.Trim(text);
        var account = address is ['4', '1', ..] && WrittenHex.TryRead(address, out var bytes) ? From(bytes) : Parse(address);
        if (account is { } read)
            return Of(read);
        var fault = LooksLike(address)
            ? "its checksum is wrong; check every character, and its case"
            : "one is T and 33 more letters and digits";
        return new Refusal(RefusalCode.InputMalformed, $"not a Tron address: {fault}");
    }

    public static bool LooksLike(string text) => text is ['T', ..] and { Length: >= 32 and <= 36 } && text.All(char.IsAsciiLetterOrDigit);
}

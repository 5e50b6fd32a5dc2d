using System.Buffers;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Crypto;

/// <summary>
/// Addresses as people type or paste them: in lower or upper case, with blanks and invisible characters around. Refusals name the cause
/// and don't quote the text, which may be a private key. Signed and stored documents are read by the strict <c>Parse</c> of each type.
/// </summary>
public static class WrittenAddress
{
    private const int EthereumDigits = 2 * EthereumAddress.Size;

    private static readonly SearchValues<char> HexDigits = SearchValues.Create("0123456789abcdefABCDEF");
    private static readonly SearchValues<char> Base58Digits = SearchValues.Create(
        "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz"
    );
    private static readonly string[] PaymentSchemes = ["ethereum", "bitcoin", "litecoin", "lightning"];
    private static readonly string[] SegwitPrefixes = ["bc1", "tb1", "bcrt1"];

    /// <summary>
    /// An address of either kind as documents write it: with the checksum of EIP-55, or as <see cref="BitcoinAddress"/> does.
    /// </summary>
    /// <returns>The text, or <see cref="RefusalCode.InputMalformed"/> with the cause.</returns>
    public static Outcome<string> Normalize(string? text) =>
        LooksLikeEthereum(PastedText.Trim(text))
            ? ReadEthereum(text).Then<string>(address => address.ToString())
            : ReadBitcoin(text, "an address").Then<string>(address => address.ToString());

    /// <summary>Reads an Ethereum address. Letters that are all small or all capitals carry no checksum; others must fit EIP-55.</summary>
    /// <returns>The address, or <see cref="RefusalCode.InputMalformed"/> with the cause.</returns>
    public static Outcome<EthereumAddress> ReadEthereum(string? text)
    {
        var address = PastedText.Trim(text);
        if ((OtherThing(address) ?? EthereumFault(address)) is { } fault)
            return Malformed($"not an Ethereum address: {fault}");

        var digits = address[2..];
        return EthereumAddress.Parse("0x" + (digits.Any(char.IsAsciiLetterLower) ? digits : digits.ToLowerInvariant()));
    }

    /// <summary>Reads a Bitcoin address of any form and network.</summary>
    /// <returns>The address, or <see cref="RefusalCode.InputMalformed"/> with the cause.</returns>
    public static Outcome<BitcoinAddress> ReadBitcoin(string? text) => ReadBitcoin(text, "a Bitcoin address");

    private static Outcome<BitcoinAddress> ReadBitcoin(string? text, string expected)
    {
        var address = PastedText.Trim(text);
        if (OtherThing(address) is { } other)
            return Malformed($"not {expected}: {other}");
        if (BitcoinAddress.Parse(address).Is(out var read, out var refusal))
            return read;
        return BitcoinFault(address) is { } fault ? Malformed($"not {expected}: {fault}") : refusal;
    }

    // What people paste in the place of an address, on any chain.
    private static string? OtherThing(string text)
    {
        if (text.Length == 0)
            return "it is empty";
        if (text.Split(':', 2) is [var scheme, _])
        {
            if (PaymentSchemes.Contains(scheme, StringComparer.OrdinalIgnoreCase))
            {
                // In ethereum:TOKEN/transfer?address=PAYEE (EIP-681), the first address is the token's.
                var place = text.Contains("/transfer?", StringComparison.Ordinal)
                    ? "behind 'address=' (the first is the token's)"
                    : "in it";
                return $"it is a payment URI; give the address {place} alone, and its amount and chain separately";
            }

            return text.Contains("://", StringComparison.Ordinal)
                ? "it is a link; give the address alone"
                : "it has a prefix with a colon, such as a chain's name; check the chain, and give the address alone";
        }

        if (text.Contains('…', StringComparison.Ordinal) || text.Contains("..", StringComparison.Ordinal))
            return "it is shortened; copy the whole address";
        if (text.Split('.') is [{ Length: > 0 }, .., { Length: > 1 } ending] && ending.All(char.IsAsciiLetter))
            return "it is an ENS name or the like, and names are not resolved; get the address from its owner, and give that";

        var stray = text.AsSpan().IndexOfAnyExceptInRange('!', '~');
        return stray < 0 ? null : $"its {PastedText.Describe(text, stray)}; copy the address again, in one piece";
    }

    private static string? EthereumFault(string text)
    {
        const string Form = "an Ethereum address is 0x and 40 hex digits";
        if (!LooksLikeEthereum(text))
            return BitcoinAddress.Parse(text).Refusal is null ? "it is an address of Bitcoin" : Form;
        if (!HasHexPrefix(text))
            return $"it lacks 0x; {Form}";

        var stray = text.AsSpan(2).IndexOfAnyExcept(HexDigits);
        if (stray >= 0)
            return $"its {PastedText.Describe(text, stray + 2)}; {Form}";
        return text.Length - 2 == EthereumDigits ? null : $"it has {text.Length - 2} digits; {Form}";
    }

    // Null where the strict reader says it best: it knows the faults of Bech32, and the versions of other chains.
    private static string? BitcoinFault(string text)
    {
        if (LooksLikeEthereum(text))
            return "it is written as an address of Ethereum";
        if (SegwitPrefixes.Any(prefix => text.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)))
            return null;
        if (Bech32.Decode(text).Refusal is null || Base58Address.TryDecode(text, out _, stackalloc byte[Hash160.Size]))
            return null;
        if (text.Length > 4 && text[1..4] == "pub")
            return "it is an extended public key; give one of its addresses";
        if (text.Length is < 26 or > 35)
            return "it has neither the form of Bech32 (bc1…) nor of Base58 (1…, 3…)";

        var stray = text.AsSpan().IndexOfAnyExcept(Base58Digits);
        return stray >= 0
            ? $"its {PastedText.Describe(text, stray)}, which Base58 doesn't have"
            : "its checksum is wrong; check every character, and its case";
    }

    private static bool LooksLikeEthereum(string text) =>
        HasHexPrefix(text) || (text.Length == EthereumDigits && !text.AsSpan().ContainsAnyExcept(HexDigits));

    private static bool HasHexPrefix(string text) => text.StartsWith("0x", StringComparison.OrdinalIgnoreCase);

    private static Refusal Malformed(string what) => new(RefusalCode.InputMalformed, what);
}

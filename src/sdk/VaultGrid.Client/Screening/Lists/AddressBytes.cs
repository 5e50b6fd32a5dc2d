using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Client;

/// <summary>
/// What an address comes to without its spelling, network and chain. One key has the same 20 bytes on Tron and on every EVM chain, and
/// the same hash in Bitcoin's 1… and bc1q…, so to list one of them lists the others.
/// </summary>
/// <param name="Hex">The bytes, in lower case.</param>
/// <param name="IsCertain">False without a checksum or <c>0x</c>: such a word may as well be the id of something.</param>
internal readonly record struct AddressBytes(string Hex, bool IsCertain)
{
    private const int HashSize = 20;
    private const int PublicKeySize = 32;

    /// <summary>Null for a word that is no address of the four families.</summary>
    public static AddressBytes? Of(string word) =>
        word.Length > Bech32.MaxLength ? null : FromHex(word) ?? FromBech32(word) ?? FromBase58(word);

    private static AddressBytes? FromHex(string word)
    {
        var isMarked = word.StartsWith("0x", StringComparison.OrdinalIgnoreCase);
        var digits = isMarked ? word[2..] : word;

        // As Tron's nodes write it.
        if (digits is ['4', '1', .. { Length: 2 * HashSize } account])
            digits = account;
        return digits.Length == 2 * HashSize && digits.All(char.IsAsciiHexDigit) ? new(digits.ToLowerInvariant(), isMarked) : null;
    }

    // Bitcoin's forks have prefixes of their own for the same programs.
    private static AddressBytes? FromBech32(string word) =>
        Bech32.Decode(word.ToLowerInvariant()).Is(out var parts, out _)
        && parts.Prefix.Length > 1
        && SegwitAddress.Parse(Bech32.Encode("bc", parts.Words.Span, parts.Variant)).Is(out var address, out _)
            ? new(Convert.ToHexStringLower(address.Program), IsCertain: true)
            : null;

    private static AddressBytes? FromBase58(string word)
    {
        Span<byte> hash = stackalloc byte[HashSize];
        if (Base58Address.TryDecode(word, out _, hash))
            return new(Convert.ToHexStringLower(hash), IsCertain: true);
        return Base58Text.TryDecode(word, out var key) && key.Length == PublicKeySize
            ? new(Convert.ToHexStringLower(key), IsCertain: false)
            : null;
    }
}

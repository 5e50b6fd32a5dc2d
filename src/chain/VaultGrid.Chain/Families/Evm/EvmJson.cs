using System.Buffers;
using System.Runtime.InteropServices;

namespace VaultGrid.Chain.Evm;

/// <summary>
/// Quantities and data as Ethereum's JSON-RPC writes them. Each reader takes a value, an object and the name of its member, or the text of
/// a value in UTF-8.
/// </summary>
internal static class EvmJson
{
    public static string Quantity(UInt256 number) =>
        "0x" + Convert.ToHexStringLower(number.ToMinimalBigEndian()).TrimStart('0').PadLeft(1, '0');

    public static byte[] Bytes(this JsonElement json, string? name = null) => Bytes(TextOf(json, name));

    public static Hash256 Hash(this JsonElement json, string? name = null) => Hash(TextOf(json, name));

    public static EthereumAddress Address(this JsonElement json, string? name = null) => Address(TextOf(json, name));

    public static UInt256 Number(this JsonElement json, string? name = null) => Number(TextOf(json, name));

    /// <summary>A height, a nonce or an amount of gas. It has 63 bits at most, so that adding to it can't overflow.</summary>
    public static ulong Count(this JsonElement json, string? name = null) => Count(TextOf(json, name));

    public static byte[] Bytes(ReadOnlySpan<byte> text) => Convert.FromHexString(Digits(text));

    public static Hash256 Hash(ReadOnlySpan<byte> text) => new(Decode(Digits(text), stackalloc byte[Hash256.Length]));

    public static EthereumAddress Address(ReadOnlySpan<byte> text) => new(Decode(Digits(text), stackalloc byte[EthereumAddress.Size]));

    public static UInt256 Number(ReadOnlySpan<byte> text)
    {
        var digits = Digits(text);
        if (digits.Length is 0 or > 2 * UInt256.Size)
            throw new FormatException("A quantity has 1 to 64 digits.");
        Span<byte> padded = stackalloc byte[2 * UInt256.Size];
        padded.Fill((byte)'0');
        digits.CopyTo(padded[^digits.Length..]);
        return UInt256.FromBigEndian(Decode(padded, stackalloc byte[UInt256.Size]));
    }

    public static ulong Count(ReadOnlySpan<byte> text) =>
        Number(text).TryToUInt64(out var count) && count <= long.MaxValue ? count : throw new OverflowException();

    // Hex needs no escapes, so the text between the quotes is the value.
    private static ReadOnlySpan<byte> TextOf(JsonElement json, string? name) =>
        JsonMarshal.GetRawUtf8Value(name is null ? json : json.GetProperty(name)) is [(byte)'"', .. var text, _]
            ? text
            : throw new FormatException("A text is missing.");

    private static ReadOnlySpan<byte> Digits(ReadOnlySpan<byte> text) =>
        text.StartsWith("0x"u8) ? text[2..] : throw new FormatException("Hex begins with 0x.");

    private static Span<byte> Decode(ReadOnlySpan<byte> digits, Span<byte> bytes) =>
        digits.Length == 2 * bytes.Length && Convert.FromHexString(digits, bytes, out _, out _) == OperationStatus.Done
            ? bytes
            : throw new FormatException($"A value of {bytes.Length} bytes is missing.");
}

namespace VaultGrid.Chain.Evm;

/// <summary>
/// Quantities and data as Ethereum's JSON-RPC writes them. Each reader takes a value, or an object and the name of its member.
/// </summary>
internal static class EvmJson
{
    public static string Quantity(UInt256 number) =>
        "0x" + Convert.ToHexStringLower(number.ToMinimalBigEndian()).TrimStart('0').PadLeft(1, '0');

    public static byte[] Bytes(this JsonElement json, string? name = null) => Convert.FromHexString(Digits(json.Text(name)));

    public static Hash256 Hash(this JsonElement json, string? name = null) => new(json.Bytes(name));

    public static EthereumAddress Address(this JsonElement json, string? name = null) => new(json.Bytes(name));

    public static UInt256 Number(this JsonElement json, string? name = null) =>
        Digits(json.Text(name)) is { Length: > 0 and <= 2 * UInt256.Size } digits
            ? UInt256.FromBigEndian(Convert.FromHexString(digits.PadLeft(2 * UInt256.Size, '0')))
            : throw new FormatException("A quantity has 1 to 64 digits.");

    /// <summary>A height, a nonce or an amount of gas. It has 63 bits at most, so that adding to it can't overflow.</summary>
    public static ulong Count(this JsonElement json, string? name = null) =>
        json.Number(name).TryToUInt64(out var count) && count <= long.MaxValue ? count : throw new OverflowException();

    private static string Digits(string text) =>
        text.StartsWith("0x", StringComparison.Ordinal) ? text[2..] : throw new FormatException("Hex begins with 0x.");
}

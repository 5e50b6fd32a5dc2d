using System.Buffers;
using System.Text;
using System.Text.Json;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// The forms that libraries add to <see cref="WalletJson"/>: their own spellings of large numbers and of bytes, and the wrappers around
/// what they hand to a wallet. For what a user gives, never for a signed document.
/// </summary>
internal static class LibraryJson
{
    private const string WagmiPrefix = "#bigint.";

    private static readonly SearchValues<char> HexDigits = SearchValues.Create("0123456789abcdefABCDEF");

    /// <summary>Reads a text that holds one object: alone, in a string, in the params of a JSON-RPC call, or in the whole call.</summary>
    /// <param name="utf8">The text.</param>
    /// <param name="maxLength">The longest text, in bytes.</param>
    /// <param name="what">What the object is, for refusals.</param>
    /// <param name="code">The code of refusals.</param>
    /// <param name="read">Reads the object. It also gets the account that the params name beside it.</param>
    internal static Outcome<T> Read<T>(
        ReadOnlyMemory<byte> utf8,
        int maxLength,
        string what,
        RefusalCode code,
        Func<JsonElement, EthereumAddress?, Outcome<T>> read
    )
        where T : notnull => WalletJson.ReadAny(utf8, maxLength, what, code, root =>
        {
            var given = Unquoted(root);
            var isCall = Find(given, "method") is not null && Find(given, "params") is not null;
            if (isCall)
                given = Unquoted(given.GetProperty("params"));
            if (given.ValueKind == JsonValueKind.Object)
                return read(given, null);
            if (given.ValueKind != JsonValueKind.Array)
                throw new FormatException("it is not a JSON object");

            var items = given.EnumerateArray().Select(Unquoted).ToList();
            var (objects, others) = (items.FindAll(IsObject), items.FindAll(item => !IsObject(item)));
            var wrapper = isCall ? "a call to a wallet (JSON-RPC) whose 'params' hold" : "a list that holds";
            if (objects.Count != 1 || others.Count > 1)
                throw new FormatException($"it is {wrapper} {items.Count} items; give {what} alone");
            return read(objects[0], others is [var account] ? Address(account, "params") : null);
        });

    /// <summary>A whole number below 2^256.</summary>
    internal static UInt256 Number(JsonElement value, string name) => WalletJson.Number(PlainNumber(value), name);

    /// <summary>A whole number below 2^64.</summary>
    internal static ulong Small(JsonElement value, string name) => WalletJson.Small(PlainNumber(value), name);

    internal static EthereumAddress Address(JsonElement value, string name) =>
        WrittenAddress.ReadEthereum(WalletJson.Text(value, name)).Is(out var address, out var refusal)
            ? address
            : throw new FormatException($"'{name}': {refusal.Detail}");

    internal static byte[] Bytes(JsonElement value, string name) => WalletJson.Bytes(PlainBytes(value), name);

    /// <summary>
    /// A number in a form that <see cref="WalletJson"/> reads. What is no known spelling of one stays, to be refused there.
    /// </summary>
    internal static JsonElement PlainNumber(JsonElement value)
    {
        // Python writes 21000.0 for a whole number that was a float.
        if (value.ValueKind == JsonValueKind.Number)
            return value.GetRawText() is [.. var whole, '.', '0'] ? JsonElement.Parse(whole) : value;
        if (NumberText(value) is not { } text)
            return value;

        var (sign, digits) = text.StartsWith('-') ? ("-", text[1..]) : ("", text);
        var isHex = digits is ['0', 'x' or 'X', _, ..] && !digits.AsSpan(2).ContainsAnyExcept(HexDigits);
        if (isHex && digits[2..].TrimStart('0') is { Length: <= 2 * UInt256.Size } hex)
            return Text(sign + UInt256.FromBigEndian(Convert.FromHexString(hex.PadLeft(2 * UInt256.Size, '0'))));

        // JavaScript writes a bigint as 1000n.
        if (digits.EndsWith('n'))
            digits = digits[..^1];
        return digits.Length > 0 && digits.All(char.IsAsciiDigit) ? Text(sign + digits.TrimStart('0').PadLeft(1, '0')) : value;
    }

    /// <summary>Bytes as a string of hex, where they are a Buffer or a Uint8Array as JSON.stringify writes those.</summary>
    internal static JsonElement PlainBytes(JsonElement value)
    {
        if (!IsObject(value))
            return value;
        var members = value.EnumerateObject().ToList();
        List<JsonElement>? items = null;
        if (members.Count == 2 && TextOf(value, "type") == "Buffer" && Find(value, "data") is { ValueKind: JsonValueKind.Array } data)
            items = [.. data.EnumerateArray()];
        else if (members.Count > 0 && members.Index().All(member => member.Item.Name == $"{member.Index}"))
            items = members.ConvertAll(member => member.Value);

        return items is not null && items.TrueForAll(item => item.ValueKind == JsonValueKind.Number && item.TryGetByte(out _))
            ? Text(Hex.Encode([.. items.Select(item => item.GetByte())]))
            : value;
    }

    /// <summary>The member of an object; null where it is missing or null, or the value is no object.</summary>
    internal static JsonElement? Find(JsonElement value, string name) =>
        IsObject(value) && value.TryGetProperty(name, out var member) && member.ValueKind != JsonValueKind.Null ? member : null;

    private static string? NumberText(JsonElement value)
    {
        if (value.ValueKind == JsonValueKind.String)
        {
            var text = PastedText.Trim(value.GetString());
            return text.StartsWith(WagmiPrefix, StringComparison.Ordinal) ? text[WagmiPrefix.Length..] : text;
        }

        // The BigNumber of ethers 5, by its toJSON and as a copy of its fields; the bigint of wagmi.
        if (!IsObject(value) || value.GetPropertyCount() > 2)
            return null;
        if (TextOf(value, "type") == "BigNumber")
            return TextOf(value, "hex");
        if (TextOf(value, "__type") == "bigint")
            return TextOf(value, "value");
        return value.GetPropertyCount() == 1 || Find(value, "_isBigNumber") is not null ? TextOf(value, "_hex") : null;
    }

    // Libraries hand JSON to wallets as a string.
    private static JsonElement Unquoted(JsonElement value)
    {
        if (value.ValueKind != JsonValueKind.String || value.GetString()!.TrimStart() is not ['{' or '[', ..] text)
            return value;
        var utf8 = Encoding.UTF8.GetBytes(text);
        return JsonFault.Of(utf8) is { } fault ? throw new FormatException($"the JSON in its string: {fault}") : JsonElement.Parse(utf8);
    }

    private static bool IsObject(JsonElement value) => value.ValueKind == JsonValueKind.Object;

    private static string? TextOf(JsonElement value, string name) =>
        Find(value, name) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    // For digits and hex, which need no escaping.
    private static JsonElement Text(string plain) => JsonElement.Parse($"\"{plain}\"");
}

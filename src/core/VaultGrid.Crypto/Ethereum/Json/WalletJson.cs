using System.Text;
using System.Text.Json;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// JSON as wallets and libraries write it: numbers as numbers, decimal or 0x strings, addresses with or without a checksum, hex in any
/// letter case. What isn't exactly one value is a <see cref="FormatException"/> that names its place; <see cref="Read"/> turns it into a
/// refusal.
/// </summary>
internal static class WalletJson
{
    /// <summary>2^53 − 1: JavaScript rounds larger numbers before it writes them.</summary>
    private const ulong MaxExact = 9_007_199_254_740_991;

    private const int MaxShownName = 64;

    /// <summary>Reads a text whose root is an object, and says what is wrong with it if it can't be read.</summary>
    /// <remarks>Whoever reads by <see cref="Members"/> finds repeated members by name; others let the parser refuse them.</remarks>
    internal static Outcome<T> Read<T>(
        ReadOnlyMemory<byte> utf8,
        int maxLength,
        string what,
        RefusalCode code,
        Func<JsonElement, Outcome<T>> read,
        bool mayRepeat = true
    )
        where T : notnull =>
        ReadAny(
            utf8,
            maxLength,
            what,
            code,
            root => root.ValueKind == JsonValueKind.Object ? read(root) : new Refusal(code, "it is not a JSON object"),
            mayRepeat
        );

    /// <summary>The same for a root of any kind.</summary>
    internal static Outcome<T> ReadAny<T>(
        ReadOnlyMemory<byte> utf8,
        int maxLength,
        string what,
        RefusalCode code,
        Func<JsonElement, Outcome<T>> read,
        bool mayRepeat = true
    )
        where T : notnull
    {
        if (utf8.Length > maxLength)
            return new Refusal(RefusalCode.InputTooLarge, $"{what} has at most {maxLength} bytes");

        // Editors on Windows begin a file with a byte order mark.
        var text = utf8.Span.StartsWith(Encoding.UTF8.Preamble) ? utf8[Encoding.UTF8.Preamble.Length..] : utf8;
        try
        {
            using var json = JsonDocument.Parse(text, new JsonDocumentOptions { AllowDuplicateProperties = mayRepeat });
            return read(json.RootElement);
        }
        catch (FormatException fault)
        {
            return new Refusal(code, fault.Message);
        }
        catch (InvalidOperationException)
        {
            return new Refusal(code, "a string in it is no text: bytes that aren't UTF-8, or half a surrogate pair");
        }
        catch (JsonException fault)
        {
            return new Refusal(
                code,
                mayRepeat || fault.LineNumber is not null ? JsonFault.Describe(text.Span, fault) : "a member stands twice in it"
            );
        }
    }

    /// <summary>An object's members, none of them twice.</summary>
    internal static Dictionary<string, JsonElement> Members(JsonElement value, string name)
    {
        if (value.ValueKind != JsonValueKind.Object)
            throw new FormatException($"'{name}' is not an object");
        var members = new Dictionary<string, JsonElement>(StringComparer.Ordinal);
        foreach (var member in value.EnumerateObject())
        {
            if (!members.TryAdd(member.Name, member.Value))
                throw new FormatException($"'{Shown(member.Name)}' stands twice");
        }

        return members;
    }

    internal static JsonElement.ArrayEnumerator Items(JsonElement value, string name) =>
        value.ValueKind == JsonValueKind.Array ? value.EnumerateArray() : throw new FormatException($"'{name}' is not an array");

    /// <summary>A whole number below 2^256.</summary>
    internal static UInt256 Number(JsonElement value, string name)
    {
        if (value.ValueKind == JsonValueKind.Number)
        {
            if (!UInt256.TryParse(value.GetRawText(), out var plain))
                throw new FormatException($"'{name}' is not a whole number of digits alone; write it as a string");
            return plain <= MaxExact
                ? plain
                : throw new FormatException($"'{name}' is a number above 2^53, of which JavaScript drops digits; write it as a string");
        }

        var text = value.ValueKind == JsonValueKind.String ? value.GetString()! : throw new FormatException($"'{name}' is not a number");
        if (text.StartsWith("0x", StringComparison.Ordinal) && text.Length is > 2 and <= 66 && text.Skip(2).All(char.IsAsciiHexDigit))
            return UInt256.FromBigEndian(Convert.FromHexString(text[2..].PadLeft(64, '0')));
        return UInt256.TryParse(text, out var number)
            ? number
            : throw new FormatException(
                $"'{name}' is neither a decimal number nor 0x and hex digits below 2^256: amounts are whole wei, without sign, point or unit"
            );
    }

    /// <summary>A whole number that may be negative: its sign and the number without it.</summary>
    internal static (bool IsNegative, UInt256 Magnitude) Signed(JsonElement value, string name)
    {
        if (value.ValueKind is not (JsonValueKind.Number or JsonValueKind.String))
            throw new FormatException($"'{name}' is not a string or a number");
        var text = value.ValueKind == JsonValueKind.Number ? value.GetRawText() : value.GetString()!;
        if (text[..Math.Min(1, text.Length)] != "-")
            return (false, Number(value, name));
        if (!UInt256.TryParse(text[1..], out var magnitude) || magnitude.IsZero)
            throw new FormatException($"'{name}' is not a whole number");
        return value.ValueKind != JsonValueKind.Number || magnitude <= MaxExact
            ? (true, magnitude)
            : throw new FormatException($"'{name}' is a number below -2^53, of which JavaScript drops digits; write it as a string");
    }

    /// <summary>A whole number below 2^64.</summary>
    internal static ulong Small(JsonElement value, string name) =>
        Number(value, name).TryToUInt64(out var number) ? number : throw new FormatException($"'{name}' is 2^64 or more");

    /// <summary>An address. The case of its letters is a checksum (EIP-55) unless they are all of one case.</summary>
    internal static EthereumAddress Address(JsonElement value, string name)
    {
        var text = Text(value, name);
        var digits = text.StartsWith("0x", StringComparison.Ordinal) ? text[2..] : "";
        var isPlain = digits.All(char.IsAsciiHexDigit) && !digits.Any(char.IsAsciiLetterLower);
        return EthereumAddress.Parse(isPlain ? text.ToLowerInvariant() : text).Is(out var address, out var refusal)
            ? address
            : throw new FormatException($"'{name}': {(WrittenAddress.ReadEthereum(text).Refusal ?? refusal).Detail}");
    }

    internal static bool Flag(JsonElement value, string name) =>
        value.ValueKind is JsonValueKind.True or JsonValueKind.False
            ? value.GetBoolean()
            : throw new FormatException($"'{name}' is neither true nor false");

    internal static byte[] Bytes(JsonElement value, string name) =>
        Hex.TryDecode(Text(value, name).ToLowerInvariant(), out var bytes)
            ? bytes
            : throw new FormatException($"'{name}' is not 0x and an even number of hex digits");

    internal static Hash256 Hash(JsonElement value, string name) =>
        Bytes(value, name) is { Length: Hash256.Length } bytes
            ? new Hash256(bytes)
            : throw new FormatException($"'{name}' has not 32 bytes");

    internal static string Text(JsonElement value, string name) =>
        value.ValueKind == JsonValueKind.String ? value.GetString()! : throw new FormatException($"'{name}' is not a string");

    /// <summary>A name from outside as it may stand in a message.</summary>
    internal static string Shown(string name) =>
        name.Length <= MaxShownName && !name.AsSpan().ContainsAnyExceptInRange(' ', '~') ? name : "?";
}

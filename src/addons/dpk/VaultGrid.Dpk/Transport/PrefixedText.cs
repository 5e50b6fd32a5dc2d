using System.Buffers.Text;

namespace VaultGrid.Dpk;

/// <summary>Bytes that people and programs pass on as text: a prefix that says what they are, then base64url.</summary>
internal static class PrefixedText
{
    private const int Limit = 2048;

    public static string Encode(string prefix, ReadOnlySpan<byte> bytes) => prefix + Base64Url.EncodeToString(bytes);

    public static Outcome<byte[]> Decode(string prefix, string text)
    {
        var trimmed = PastedText.Trim(text).AsSpan();
        return
            trimmed.Length <= Limit && trimmed.StartsWith(prefix, StringComparison.Ordinal) && Base64Url.IsValid(trimmed[prefix.Length..])
            ? Base64Url.DecodeFromChars(trimmed[prefix.Length..])
            : new Refusal(RefusalCode.InputMalformed, $"expected the whole of a text that begins with '{prefix}'");
    }
}

using System.Text;
using System.Text.Json;
using VaultGrid.Cli.Files;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Cli.Requests;

/// <summary>A PSBT as wallets and nodes hand it out: binary, Base64 or hex, in quotes or lines, or anywhere in an answer in JSON.</summary>
internal static class PsbtFile
{
    private const int Limit = SigningSubject.Document.Limit;

    // Room for the largest PSBT in hex and in lines, saved as UTF-16.
    private const int FileLimit = 5 * Limit;

    // The magic bytes in each encoding.
    private const string InBase64 = "cHNidP",
        InHex = "70736274";

    private static ReadOnlySpan<byte> Binary => "psbt"u8;

    public static Psbt Read(string path) => Read(Load(path), path);

    /// <summary>The bytes of a file that may hold a PSBT, or something smaller.</summary>
    public static byte[] Load(string path) => InputFile.Bytes(path, FileLimit, beginning => Is(beginning) ? TooLarge(path) : null);

    public static Psbt Read(byte[] file, string name)
    {
        var bytes = file.AsSpan().StartsWith(Binary) ? file : Decode(SavedText.Read(file), name);
        return bytes.Length <= Limit ? Psbt.Open(bytes).OrEnd(name) : throw TooLarge(name);
    }

    /// <summary>True where a file is meant to be a PSBT, and nothing else that is signed.</summary>
    public static bool Is(byte[] file)
    {
        if (file.AsSpan().StartsWith(Binary))
            return true;
        var text = PastedText.Trim(SavedText.Read(file));
        if (!IsJson(text))
            return Begins(text) || IsQrCode(text);
        string[] signs = ["\"psbt\"", $"\"{InBase64}", $"\"{InHex}"];
        return Array.Exists(signs, sign => text.Contains(sign, StringComparison.Ordinal))
            && !TypedDataFile.Is(Encoding.UTF8.GetBytes(text));
    }

    private static byte[] Decode(string file, string name)
    {
        var text = PastedText.Trim(file);
        text = PastedText.Join(IsJson(text) ? InAnswer(text, name) : text);
        if (text.Length == 0)
            throw Malformed(name, "it is empty");
        if (IsQrCode(text))
            throw Malformed(name, "it is the text of a QR code; have the wallet save the PSBT as a file");
        if (WrittenHex.TryRead(text, out var bytes))
        {
            if (bytes.AsSpan().StartsWith(Binary))
                return bytes;
            if (BitcoinTransaction.Parse(bytes).Refusal is null)
                throw Malformed(name, "it is a raw transaction; have the wallet export a PSBT, which also says what the inputs spend");
        }

        if (!Begins(text))
            throw Malformed(name, "neither its binary form nor Base64 or hex of it");
        if (!text.StartsWith(InBase64, StringComparison.Ordinal))
            throw Malformed(name, "its hex is cut off, or has other characters in it");

        return WrittenBase64.TryRead(text, out var decoded)
            ? decoded
            : throw Malformed(name, "its Base64 is cut off, or has other characters in it");
    }

    // Nodes and wallets give the member many names, and put it at any depth.
    private static string InAnswer(string text, string name)
    {
        var utf8 = Encoding.UTF8.GetBytes(text);
        if (JsonFault.Of(utf8) is { } fault)
            throw Malformed(name, fault);
        var answer = JsonElement.Parse(utf8);
        return Strings(answer).Where(Begins).Distinct().Take(2).ToList() switch
        {
            [var only] => only,
            [_, _] => throw Malformed(name, "its JSON holds several; give the one that is to be signed alone"),
            _ when answer.ValueKind == JsonValueKind.Object
                    && answer.TryGetProperty("error", out var error)
                    && error.ValueKind != JsonValueKind.Null => throw Malformed(
                name,
                "it is a node's answer with an error; see its member 'error'"
            ),
            _ => throw Malformed(name, "its JSON holds none"),
        };
    }

    private static IEnumerable<string> Strings(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Object => value.EnumerateObject().SelectMany(member => Strings(member.Value)),
            JsonValueKind.Array => value.EnumerateArray().SelectMany(Strings),
            JsonValueKind.String => [value.GetString()!],
            _ => [],
        };

    private static bool Begins(string text)
    {
        var value = text.AsSpan().TrimStart("\"'");
        if (value.StartsWith("0x", StringComparison.OrdinalIgnoreCase))
            value = value[2..];
        return value.StartsWith(InBase64, StringComparison.Ordinal) || value.StartsWith(InHex, StringComparison.Ordinal);
    }

    private static bool IsJson(string text) => text is ['{' or '[', ..];

    private static bool IsQrCode(string text) => text.StartsWith("ur:", StringComparison.OrdinalIgnoreCase);

    private static CommandEndedException Malformed(string name, string cause) =>
        CommandEndedException.Refused(new Refusal(RefusalCode.TransactionMalformed, $"{name}: not a PSBT: {cause}"));

    private static CommandEndedException TooLarge(string name) =>
        new(
            ExitCode.Refused,
            RefusalCode.InputTooLarge.Name(),
            $"{name} is too large: a PSBT that is signed has at most {Limit} bytes (2 MiB)",
            "split the payment into several with fewer inputs: most of a PSBT is the earlier transactions that its inputs spend"
        );
}

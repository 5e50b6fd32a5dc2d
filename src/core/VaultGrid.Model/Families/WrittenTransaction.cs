using System.Text.Json;

namespace VaultGrid.Model;

/// <summary>
/// A transaction of a <see cref="SignOnlyFamily"/> as its tools save it: binary, in hex, Base58 or Base64, or as JSON.
/// </summary>
public static class WrittenTransaction
{
    /// <summary>The families that a file may be of: mostly one or none.</summary>
    public static IReadOnlyList<SignOnlyFamily> FamiliesOf(byte[] file)
    {
        var text = TextOf(file);
        if (JsonOf(text) is { } json)
            return [.. SignOnlyFamily.All.Where(family => family.Open(json) is not null)];
        var decoded = Decode(file, text).ToList();
        return [.. SignOnlyFamily.All.Where(family => decoded.Exists(bytes => family.Resembles(bytes)))];
    }

    /// <summary>The document to sign; <c>transaction.malformed</c> names the cause where there is none.</summary>
    public static Outcome<byte[]> Read(byte[] file, SignOnlyFamily family)
    {
        ArgumentNullException.ThrowIfNull(family);
        var text = TextOf(file);
        if (text is ['{' or '[', ..])
            return (JsonOf(text) is { } json ? family.Open(json) : null)
                ?? new Refusal(
                    RefusalCode.TransactionMalformed,
                    $"it is no JSON that holds a {family.Name} transaction: give the transaction alone, in Base64, Base58 or hex"
                );
        var decoded = Decode(file, text).ToList();
        return family.Open(decoded.Find(bytes => family.Resembles(bytes)) ?? decoded[0]);
    }

    // Services answer with the transaction as a member of that name, and so does 'key sign'.
    private static string TextOf(byte[] file)
    {
        var text = PastedText.Trim(SavedText.Read(file));
        return JsonOf(text) is { } json && json.TryGetProperty("transaction", out var member) && member.ValueKind == JsonValueKind.String
            ? member.GetString()!
            : text;
    }

    // The alphabets overlap, so a text can have several meanings. The likeliest comes first.
    private static IEnumerable<byte[]> Decode(byte[] file, string text)
    {
        var joined = PastedText.Join(text);
        if (WrittenHex.TryRead(joined, out var hex))
            yield return hex;
        if (Base58Text.TryDecode(joined, out var base58))
            yield return base58;
        if (WrittenBase64.TryRead(joined, out var base64))
            yield return base64;
        yield return file;
    }

    private static JsonElement? JsonOf(string text)
    {
        if (text is not ['{', ..])
            return null;
        try
        {
            var json = JsonElement.Parse(text, new JsonDocumentOptions { AllowDuplicateProperties = false });

            // Half a surrogate pair throws only when its text is read.
            using var writer = new Utf8JsonWriter(Stream.Null);
            json.WriteTo(writer);
            return json;
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            return null;
        }
    }
}

using System.Globalization;
using System.Text;

namespace VaultGrid.Crypto.Pkcs11;

/// <summary>
/// Names a key on a token (RFC 7512): <c>pkcs11:token=…;object=…?module-path=…&amp;pin-source=…</c>. It never holds a PIN, and no refusal
/// quotes the query, where one may have been written by mistake.
/// </summary>
public sealed class Pkcs11Uri
{
    private const string Scheme = "pkcs11:";

    private static readonly string[] ObjectAttributes = ["object", "id", "type"];
    private static readonly string[] TokenAttributes =
    [
        "token",
        "manufacturer",
        "model",
        "serial",
        "slot-id",
        "slot-description",
        "slot-manufacturer",
        "library-manufacturer",
        "library-description",
        "library-version",
    ];

    private readonly string _path;
    private readonly Dictionary<string, byte[]> _attributes;

    private Pkcs11Uri(string path, Dictionary<string, byte[]> attributes, string module, string? pinFile) =>
        (_path, _attributes, ModulePath, PinFile) = (path, attributes, module, pinFile);

    /// <summary>The token's library: <c>module-path</c>.</summary>
    public string ModulePath { get; }

    /// <summary>The full path of the file that <c>pin-source</c> names; null where the PIN is to be asked for.</summary>
    public string? PinFile { get; }

    /// <summary>The URI to store: it means the same in every working directory.</summary>
    public string Text => $"{this}?module-path={Encode(ModulePath)}{(PinFile is null ? "" : $"&pin-source=file:{Encode(PinFile)}")}";

    /// <summary>CKA_LABEL; null for any.</summary>
    internal byte[]? Label => _attributes.GetValueOrDefault("object");

    /// <summary>CKA_ID; null for any.</summary>
    internal byte[]? Id => _attributes.GetValueOrDefault("id");

    /// <summary>True where a text is meant as such a URI and not as a file's name.</summary>
    public static bool IsMeant(string? text) => text is not null && text.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Reads one. <c>input.malformed</c>; <c>input.unsupported</c>: it has <c>pin-value</c>, or a <c>pin-source</c> that is no file.
    /// </summary>
    public static Outcome<Pkcs11Uri> Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (!IsMeant(text))
            return Malformed($"expected '{Scheme}' at its start");

        // Anywhere: behind a wrong separator it would become part of a label, which messages quote.
        if (text.Contains("pin-value", StringComparison.OrdinalIgnoreCase))
            return Unsupported("pin-value is refused, since other users can read a command line: give pin-source=FILE, or type the PIN");
        var (path, query) = text[Scheme.Length..].Split('?', 2) is [var before, var after] ? (before, after) : (text[Scheme.Length..], "");
        if (
            path.Contains("pin-source=", StringComparison.OrdinalIgnoreCase)
            || path.Contains("module-path=", StringComparison.OrdinalIgnoreCase)
        )
            return Malformed("module-path and pin-source belong behind '?', with '&' between them");
        if (!Attributes(path, ';').Is(out var attributes, out var refusal) || !Attributes(query, '&').Is(out var options, out refusal))
            return refusal;
        if (CheckPath(attributes) is { } unfit)
            return unfit;

        // A relative path would load code from wherever the command happens to run.
        if (TextOf(options, "module-path") is not { } module || !Path.IsPathFullyQualified(module))
            return Malformed("expected ?module-path= with the absolute path of the token's library");
        if (TextOf(options, "pin-source") is not { } source)
            return new Pkcs11Uri(path, attributes, module, null);
        return FileOf(source) is { } file
            ? new Pkcs11Uri(path, attributes, module, Path.GetFullPath(file))
            : Unsupported("pin-source must be a path or a file: URI of this machine; programs are not run");
    }

    /// <summary>The URI without its query, for messages.</summary>
    public override string ToString() => Scheme + _path;

    /// <summary>True where every attribute of a token, slot or library that the URI has is this token's.</summary>
    internal bool Selects(Dictionary<string, string> token) =>
        TokenAttributes.All(name => TextOf(_attributes, name) is not { } wanted || Normalised(name, wanted) == token[name]);

    private static Refusal? CheckPath(Dictionary<string, byte[]> attributes)
    {
        // RFC 7512, 2.5: an attribute that isn't known matches nothing.
        if (attributes.Keys.Except(TokenAttributes).Except(ObjectAttributes).FirstOrDefault() is { } unknown)
            return Malformed($"unknown attribute '{unknown}': expected token, serial, object, id or another of RFC 7512");
        return TextOf(attributes, "type") is null or "private" or "public" ? null : Malformed("expected type=private, or no type");
    }

    // Numbers are compared as numbers, and version 3 is 3.0.
    private static string Normalised(string name, string value) =>
        name switch
        {
            "slot-id" => Number(value),
            "library-version" => value.Split('.', 2) is [var major, var minor] ? $"{Number(major)}.{Number(minor)}" : $"{Number(value)}.0",
            _ => value,
        };

    private static string Number(string digits) =>
        ulong.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number.ToString(CultureInfo.InvariantCulture)
            : digits;

    private static Outcome<Dictionary<string, byte[]>> Attributes(string part, char separator)
    {
        var attributes = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        foreach (var attribute in part.Length == 0 ? [] : part.Split(separator))
        {
            if (
                attribute.Split('=', 2) is not [{ Length: > 0 } name, var value]
                || !name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_')
            )
                return Malformed($"expected NAME=VALUE on both sides of each '{separator}'");
            if (Decode(value) is not { } decoded)
                return Malformed($"in {name}, write blanks, '#' and '%' percent-encoded: %20, %23, %25");
            if (!attributes.TryAdd(name.ToLowerInvariant(), decoded))
                return Malformed($"{name} is given twice");
        }

        return attributes;
    }

    private static byte[]? Decode(string value)
    {
        var encoded = Encoding.UTF8.GetBytes(value);
        var decoded = new List<byte>(encoded.Length);
        for (var at = 0; at < encoded.Length; at++)
        {
            var next = encoded[at];
            if (next is <= (byte)' ' or (byte)'#')
                return null;
            if (next == '%')
            {
                if (
                    at + 2 >= encoded.Length
                    || !char.IsAsciiHexDigit((char)encoded[at + 1])
                    || !char.IsAsciiHexDigit((char)encoded[at + 2])
                )
                    return null;
                next = byte.Parse(encoded.AsSpan(at + 1, 2), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);
                at += 2;
            }

            decoded.Add(next);
        }

        return [.. decoded];
    }

    private static string Encode(string path) => string.Join('/', path.Split('/').Select(Uri.EscapeDataString));

    private static string? FileOf(string source)
    {
        var path =
            source.StartsWith("file:///", StringComparison.OrdinalIgnoreCase) ? source["file://".Length..]
            : source.StartsWith("file:", StringComparison.OrdinalIgnoreCase) ? source["file:".Length..]
            : source;
        var isElsewhere = path.StartsWith("//", StringComparison.Ordinal) || path.Contains("://", StringComparison.Ordinal);
        return path is "" or ['|', ..] || isElsewhere || path.Contains('\0', StringComparison.Ordinal) ? null : path;
    }

    private static string? TextOf(Dictionary<string, byte[]> attributes, string name) =>
        attributes.TryGetValue(name, out var value) ? Encoding.UTF8.GetString(value) : null;

    private static Refusal Malformed(string why) => new(RefusalCode.InputMalformed, $"invalid PKCS#11 URI: {why}");

    private static Refusal Unsupported(string why) => new(RefusalCode.InputUnsupported, $"unsupported PKCS#11 URI: {why}");
}

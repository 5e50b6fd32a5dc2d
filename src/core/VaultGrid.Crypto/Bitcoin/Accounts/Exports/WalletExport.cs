using System.Text.Json;
using System.Text.RegularExpressions;
using static VaultGrid.Crypto.Bitcoin.KeyExpression;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>Finds the accounts' keys in what a wallet exports: lines of text, or JSON.</summary>
internal static partial class WalletExport
{
    // Coldcard has a section for each type of account.
    private static readonly string[] Sections = ["bip44", "bip49", "bip84", "bip86"];

    // Members that hold descriptors or keys: of Bitcoin Core, Sparrow, Specter, HWI, Electrum and 'key xpub --json'.
    private static readonly string[] Containers =
    [
        "result",
        "descriptors",
        "desc",
        "descriptor",
        "recv_descriptor",
        "receive",
        "keystore",
        "bitcoinAccount",
        "receivingDescriptor",
    ];

    // Members that stand side by side: of Coldcard, Electrum, Wasabi and Keystone.
    private static readonly string[] KeyMembers = ["xpub", "ExtPubKey"];
    private static readonly string[] PathMembers = ["deriv", "derivation", "AccountKeyPath", "path"];
    private static readonly string[] FingerprintMembers = ["xfp", "root_fingerprint", "MasterFingerprint"];

    /// <summary>At least one key. A fault in any refuses all, or another account would silently take its place.</summary>
    public static Outcome<List<KeyExpression>> KeysIn(string text)
    {
        if (Secret().IsMatch(text))
            return Malformed("this looks like a private key or a seed phrase, and is not used; give the account's extended public key");

        var keys = new List<KeyExpression>();
        foreach (var found in JsonStart().IsMatch(text) ? InJson(text) : InLines(text))
        {
            if (!found.Is(out var key, out var refusal))
                return refusal;
            keys.Add(key);
        }

        return keys.Count > 0 ? keys : Malformed("the export has no extended public key or descriptor of a single-key account");
    }

    // Sparrow writes several descriptors, with comments between them.
    private static List<Outcome<KeyExpression>> InLines(string text) =>
        [.. text.Split('\n', '\r').Select(PastedText.Trim).Where(line => line is [not '#', ..]).Select(KeyNotation.From)];

    private static List<Outcome<KeyExpression>> InJson(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            return [.. In(document.RootElement)];
        }
        catch (Exception fault) when (fault is JsonException or InvalidOperationException or ArgumentException)
        {
            // The latter two are thrown for half a surrogate pair.
            var place = fault is JsonException { LineNumber: { } line } ? $" in line {line + 1}" : "";
            return [Malformed($"the export starts as JSON, and has a fault{place}")];
        }
    }

    private static IEnumerable<Outcome<KeyExpression>> In(JsonElement json)
    {
        if (json.ValueKind == JsonValueKind.String)
            return [KeyNotation.From(json.GetString()!)];
        if (json.ValueKind == JsonValueKind.Array)
            return json.EnumerateArray().SelectMany(In);
        if (json.ValueKind != JsonValueKind.Object)
            return [];

        // A section's own "xfp" is that of the account's key. The master key's stands at the top.
        var fingerprint = Text(json, FingerprintMembers);
        var sections = Members(json, Sections).Where(section => section.ValueKind == JsonValueKind.Object).ToList();
        if (sections.Count > 0)
            return sections.SelectMany(section => InMembers(section, fingerprint));
        return Members(json, Containers).ToList() is [var container, ..] ? In(container) : InMembers(json, fingerprint);
    }

    private static IEnumerable<Outcome<KeyExpression>> InMembers(JsonElement json, string? fingerprint) =>
        Text(json, KeyMembers) is { } key
            ? [KeyNotation.From(key).Then(read => WithOrigin(read, Text(json, PathMembers), fingerprint))]
            : [];

    private static Outcome<KeyExpression> WithOrigin(KeyExpression key, string? path, string? fingerprint)
    {
        if (fingerprint is not null)
        {
            if (!ExportedKey.TryParseFingerprint(fingerprint, out var master))
                return Malformed("the export's fingerprint is not 8 hex digits");
            key = key with { Fingerprint = master };
        }

        return path is null ? key : KeyNotation.PathFrom(path).Then<KeyExpression>(read => key with { Path = read });
    }

    private static IEnumerable<JsonElement> Members(JsonElement json, string[] names) =>
        names
            .Select(name => json.TryGetProperty(name, out var member) ? member : default)
            .Where(member => member.ValueKind is not (JsonValueKind.Undefined or JsonValueKind.Null));

    private static string? Text(JsonElement json, string[] names) =>
        Members(json, names).Where(member => member.ValueKind == JsonValueKind.String).Select(text => text.GetString()).FirstOrDefault();

    // A key's origin starts with a bracket too.
    [GeneratedRegex("""^(\{|\[\s*[{"\]])""")]
    private static partial Regex JsonStart();

    // An extended private key or a key in WIF anywhere; 32 bytes in hex, or the words of BIP-39, alone.
    [GeneratedRegex(
        @"\b[xyztuvYZUV]prv\w{16}|\b[59KLc][1-9A-HJ-NP-Za-km-z]{50,51}\b" + @"|^(0x)?[0-9a-fA-F]{64}$|^[a-z]{3,8}(\s+[a-z]{3,8}){11,23}$"
    )]
    private static partial Regex Secret();
}

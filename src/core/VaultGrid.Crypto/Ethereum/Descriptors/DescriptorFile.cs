using System.Text.Json;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// The parts of an ERC-7730 file. References within it (<c>$.metadata.constants.x</c>) are followed; what only wallets need is passed over.
/// </summary>
internal sealed class DescriptorFile
{
    private const int MaxFormats = 500;
    private const int MaxFields = 200;
    private const int MaxFieldDepth = 8;
    private const int MaxTextLength = 200;
    private const int MaxDecimals = 77;

    private readonly JsonElement _root;
    private readonly bool _isOfMessages;

    internal DescriptorFile(JsonElement root)
    {
        _root = root;
        if (Find(root, "includes") is not null)
            throw new FormatException("'includes' names another file, which has to be merged with it first");
        var context = Needed(root, "context");
        var ofMessages = Find(context, "eip712");
        _isOfMessages = ofMessages is not null;
        var binding = ofMessages ?? Needed(context, "contract");
        Deployments =
        [
            .. WalletJson
                .Items(Needed(binding, "deployments"), "deployments")
                .Select(place =>
                    (WalletJson.Small(Needed(place, "chainId"), "chainId"), WalletJson.Address(Needed(place, "address"), "address"))
                ),
        ];
        if (Deployments.Count == 0)
            throw new FormatException("'deployments' names no contract");
        if (Find(binding, "domain") is { } domain)
            (DomainName, DomainVersion) = (Text(Find(domain, "name")), Text(Find(domain, "version")));
        Owner = Find(root, "metadata") is { } metadata && Text(Find(metadata, "owner")) is { } owner ? owner : "nobody named";

        var formats = WalletJson.Members(Needed(Needed(root, "display"), "formats"), "formats");
        if (formats.Count > MaxFormats)
            throw new FormatException($"'formats' has more than {MaxFormats} functions");
        Formats = [.. formats.Select(format => (format.Key, Format(format.Key, format.Value)))];
    }

    internal string Owner { get; }

    internal IReadOnlyList<(ulong Chain, EthereumAddress Address)> Deployments { get; }

    internal string? DomainName { get; }

    internal string? DomainVersion { get; }

    internal IReadOnlyList<(string Type, DescribedFormat Format)> Formats { get; }

    private static JsonElement? Find(JsonElement value, string name) =>
        value.ValueKind == JsonValueKind.Object && value.TryGetProperty(name, out var member) && member.ValueKind != JsonValueKind.Null
            ? member
            : null;

    private static JsonElement Needed(JsonElement value, string name) =>
        Find(value, name) ?? throw new FormatException($"'{name}' is missing");

    private static string? Text(JsonElement? value)
    {
        if (value is not { ValueKind: JsonValueKind.String } given)
            return null;
        var text = AsciiText.Escape(given.GetString()!);
        return text.Length <= MaxTextLength ? text : throw new FormatException($"a text in it is longer than {MaxTextLength} characters");
    }

    private DescribedFormat Format(string type, JsonElement value)
    {
        AbiFunction? function = null;
        if (!_isOfMessages && !AbiFunction.Parse(type).Is(out function, out var refusal))
            throw new FormatException($"'{WalletJson.Shown(type)}': {refusal.Detail}");
        var fields = new Dictionary<string, DescribedField>(StringComparer.Ordinal);
        if (Find(value, "fields") is { } listed)
            AddFields(fields, listed, "", 0);
        return new DescribedFormat(Intent(Find(value, "intent")), function, fields);
    }

    // A sentence, or several with a heading each.
    private static string Intent(JsonElement? intent) =>
        intent is { ValueKind: JsonValueKind.Object } parts
            ? string.Join(", ", parts.EnumerateObject().Select(part => $"{AsciiText.Escape(part.Name)}: {Text(part.Value)}"))
            : Text(intent) ?? "";

    private void AddFields(Dictionary<string, DescribedField> fields, JsonElement listed, string above, int depth)
    {
        if (depth > MaxFieldDepth)
            throw new FormatException($"'fields' are nested more than {MaxFieldDepth} deep");
        foreach (var field in WalletJson.Items(listed, "fields"))
        {
            // Constants, and values of the transaction itself, are told without a descriptor.
            if (Text(Find(field, "path")) is not { } path || path.StartsWith('@'))
                continue;
            var place = Absolute(path, above);
            if (Find(field, "fields") is { } inner)
                AddFields(fields, inner, place, depth + 1);
            else if (fields.Count == MaxFields)
                throw new FormatException($"a function has more than {MaxFields} fields");
            else
                fields[place] = Field(field, above);
        }
    }

    private DescribedField Field(JsonElement field, string above)
    {
        var shared = Text(Find(field, "$ref")) is { } reference ? Follow(reference) : null;
        JsonElement? Own(string name) => Find(field, name) ?? (shared is { } common ? Find(common, name) : null);
        JsonElement? Parameter(string name)
        {
            var own = Find(field, "params") is { } given ? Find(given, name) : null;
            return Constant(own ?? (shared is { } common && Find(common, "params") is { } commonly ? Find(commonly, name) : null));
        }

        return new DescribedField
        {
            Label = Text(Own("label")) ?? "",
            Format = Text(Own("format")) ?? "raw",
            Token = Parameter("token") is { } token ? WalletJson.Address(token, "token") : null,
            TokenPath = Text(Parameter("tokenPath")) is { } path
                ? path.StartsWith('@')
                    ? path
                    : Absolute(path, above)
                : null,
            Coins = Parameter("nativeCurrencyAddress") is { } coins
                ?
                [
                    .. (coins.ValueKind == JsonValueKind.Array ? coins.EnumerateArray() : Enumerable.Repeat(coins, 1)).Select(coin =>
                        WalletJson.Address(Constant(coin)!.Value, "nativeCurrencyAddress")
                    ),
                ]
                : [],
            Threshold = Parameter("threshold") is { } threshold ? WalletJson.Number(threshold, "threshold") : null,
            Message = Text(Parameter("message")),
            Unit = Text(Parameter("base")) ?? "",
            Decimals = Parameter("decimals") is { } decimals ? (int)Math.Min(WalletJson.Small(decimals, "decimals"), MaxDecimals) : 0,
            Names = Parameter("$ref") is { ValueKind: JsonValueKind.Object } names
                ? names
                    .EnumerateObject()
                    .Where(name => name.Value.ValueKind == JsonValueKind.String)
                    .DistinctBy(name => name.Name)
                    .ToDictionary(name => name.Name, name => Text(name.Value)!, StringComparer.Ordinal)
                : new Dictionary<string, string>(),
        };
    }

    // "#.a.b" is a path from the top; anything else goes on from the field above.
    private static string Absolute(string path, string above) =>
        path.StartsWith("#.", StringComparison.Ordinal) ? path[2..]
        : above.Length == 0 ? path
        : $"{above}.{path}";

    private JsonElement? Constant(JsonElement? value) =>
        value is { ValueKind: JsonValueKind.String } text && text.GetString()!.StartsWith("$.", StringComparison.Ordinal)
            ? Follow(text.GetString()!)
            : value;

    private JsonElement? Follow(string reference)
    {
        JsonElement? value = _root;
        foreach (var name in reference.Split('.').Skip(1))
            value = value is { } parent ? Find(parent, name) : null;
        return value ?? throw new FormatException($"'{WalletJson.Shown(reference)}' names nothing in the file");
    }
}

using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Unicode;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// Typed data as applications and libraries write it, turned into the document that <see cref="TypedData.Parse"/> reads. That document is
/// what gets approved, so it holds nothing but what is signed. Where libraries would hash an input differently, it is refused.
/// </summary>
public sealed class WrittenTypedData
{
    /// <summary>The longest text that is read, in bytes: room for the longest document with indentation, or escaped in a string.</summary>
    public const int MaxLength = 4 * TypedData.MaxLength;

    private const string Form = "typed data has types, primaryType, domain, message";

    private static readonly JsonWriterOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly SortedSet<string> _unsigned = new(StringComparer.Ordinal);

    private WrittenTypedData(EthereumAddress? account) => Account = account;

    /// <summary>The document. It has the given bytes where those are one already.</summary>
    public ReadOnlyMemory<byte> Document { get; private set; }

    /// <summary>The account that is to sign, where the text says so.</summary>
    public EthereumAddress? Account { get; private set; }

    /// <summary>Members of the message that its types don't list. No library signs them, and the document lacks them.</summary>
    public IReadOnlyCollection<string> LeftOut => _unsigned;

    /// <summary>Reads typed data: the object, a string of it, or a call of <c>eth_signTypedData_v4</c> or its params.</summary>
    /// <param name="utf8">The JSON text.</param>
    /// <returns>The data, or <see cref="RefusalCode.InputMalformed"/> with the cause, or <see cref="RefusalCode.InputTooLarge"/>.</returns>
    public static Outcome<WrittenTypedData> Read(ReadOnlyMemory<byte> utf8)
    {
        if (TypedData.Parse(utf8).Refusal is null)
            return new WrittenTypedData(null) { Document = utf8 };

        // The writer would put U+FFFD in place of such bytes, and another text would be signed.
        if (!Utf8.IsValid(utf8.Span))
            return new Refusal(RefusalCode.InputMalformed, "it is not text in UTF-8");
        return LibraryJson.Read(utf8, MaxLength, "typed data", RefusalCode.InputMalformed, (root, account) =>
            new WrittenTypedData(account).Rewrite(root)
        );
    }

    // ethers takes no primary type: it is the one struct that no other uses.
    private static string PrimaryType(Dictionary<string, JsonElement> parts, TypedDataTypes types) =>
        parts.Remove("primaryType", out var named) ? WalletJson.Text(named, "primaryType")
        : types.Unused() is [var only] ? only.Name
        : throw new FormatException($"'primaryType' is missing: {Form}; without it, just one struct may be unused");

    private static JsonElement Take(Dictionary<string, JsonElement> parts, params string[] names) =>
        Array.Find(names, parts.ContainsKey) is { } name && parts.Remove(name, out var part)
            ? part
            : throw new FormatException($"'{names[0]}' is missing: {Form}");

    private Outcome<WrittenTypedData> Rewrite(JsonElement root)
    {
        var parts = WalletJson.Members(root, "typed data");
        if (parts.Remove("account", out var account) && account.ValueKind != JsonValueKind.Null)
            Account = LibraryJson.Address(LibraryJson.Find(account, "address") ?? account, "account");

        // ethers calls the message 'value', and the SDK of Permit2 'values'.
        var (definitions, domain, message) = (Take(parts, "types"), Take(parts, "domain"), Take(parts, "message", "value", "values"));
        var types = new TypedDataTypes(definitions);
        var primaryType = PrimaryType(parts, types);

        var output = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(output, Readable))
        {
            json.WriteStartObject();
            Copy(json, "types", definitions);
            json.WriteString("primaryType", primaryType);
            WriteDomain(json, domain);
            json.WritePropertyName("message");
            WriteValue(json, primaryType, types.Find(primaryType), message);
            foreach (var (name, unknown) in parts)
                Copy(json, name, unknown);
            json.WriteEndObject();
        }

        Document = output.WrittenMemory;
        return TypedData.Parse(Document).Then<WrittenTypedData>(_ => this);
    }

    // A member that the domain's type lacks stays, to be refused: ethers would sign it, and viem would not.
    private void WriteDomain(Utf8JsonWriter json, JsonElement domain)
    {
        json.WriteStartObject("domain");
        foreach (var (name, value) in WalletJson.Members(domain, "domain").Where(member => member.Value.ValueKind != JsonValueKind.Null))
        {
            json.WritePropertyName(name);
            WriteValue(json, TypedDataDomain.TypeOf(name) ?? "", null, value);
        }

        json.WriteEndObject();
    }

    private void WriteValue(Utf8JsonWriter json, string typeName, TypedDataStruct? type, JsonElement value)
    {
        if (typeName.EndsWith(']') && typeName.LastIndexOf('[') is > 0 and var bracket && value.ValueKind == JsonValueKind.Array)
        {
            json.WriteStartArray();
            foreach (var item in value.EnumerateArray())
                WriteValue(json, typeName[..bracket], type, item);
            json.WriteEndArray();
        }
        else if (type is not null && value.ValueKind == JsonValueKind.Object)
        {
            WriteStruct(json, type, value);
        }
        else if (typeName == "address" && value.ValueKind == JsonValueKind.String)
        {
            var text = value.GetString();
            json.WriteStringValue(WrittenAddress.ReadEthereum(text).Is(out var address, out _) ? address.ToString() : text);
        }
        else if (AbiWord.Of(typeName) is { IsNumber: true })
        {
            LibraryJson.PlainNumber(value).WriteTo(json);
        }
        else
        {
            (typeName.StartsWith("bytes", StringComparison.Ordinal) ? LibraryJson.PlainBytes(value) : value).WriteTo(json);
        }
    }

    private void WriteStruct(Utf8JsonWriter json, TypedDataStruct type, JsonElement value)
    {
        var given = WalletJson.Members(value, type.Name);
        json.WriteStartObject();
        foreach (var member in type.Members)
        {
            if (!given.Remove(member.Name, out var memberValue))
                throw new FormatException($"'{member.Label}' is missing");
            json.WritePropertyName(member.Name);
            WriteValue(json, member.TypeName, member.Struct, memberValue);
        }

        json.WriteEndObject();
        _unsigned.UnionWith(given.Keys.Select(name => $"{TypedDataName.Shown(type.Name)}.{WalletJson.Shown(name)}"));
    }

    private static void Copy(Utf8JsonWriter json, string name, JsonElement value)
    {
        json.WritePropertyName(name);
        value.WriteTo(json);
    }
}

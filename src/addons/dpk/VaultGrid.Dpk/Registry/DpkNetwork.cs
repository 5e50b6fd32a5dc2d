using System.Text.Json;
using System.Text.Json.Serialization;

namespace VaultGrid.Dpk;

/// <summary>How the registry is read.</summary>
public enum RegistryReading
{
    /// <summary>Other people's nodes: they must agree on a header, and every word is proven under it.</summary>
    Light,

    /// <summary>One's own node, which is believed.</summary>
    Full,
}

/// <summary>A block that one knows from elsewhere.</summary>
public sealed record Checkpoint(ulong Number, Hash256 Hash);

/// <summary>
/// One registry and how to reach it: the network file that devices are given. Whoever writes it decides whom a device believes.
/// </summary>
public sealed record DpkNetwork
{
    private const int MostConfirmations = 64;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        AllowTrailingCommas = true,
        AllowDuplicateProperties = false,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Converters =
        {
            new JsonStringEnumConverter<RegistryReading>(JsonNamingPolicy.CamelCase, allowIntegerValues: false),
            new AsText<EthereumAddress>(text => WrittenAddress.ReadEthereum(text).Is(out var address, out _) ? address : null),
            new AsText<Hash256>(text => Hash256.TryParse(text, out var hash) ? hash : null),
        },
    };

    /// <summary>Every node must say that it is of this chain.</summary>
    public required ulong ChainId { get; init; }

    /// <summary>The registry's address.</summary>
    public required EthereumAddress Contract { get; init; }

    /// <summary>JSON-RPC endpoints.</summary>
    public required IReadOnlyList<Uri> Nodes { get; init; }

    /// <summary>How many nodes must agree; null for a majority.</summary>
    public int? Quorum { get; init; }

    /// <summary>
    /// For how many blocks, its own included, a transaction is waited for; null for 1. Lookups read the newest block all the same.
    /// </summary>
    public int? Confirmations { get; init; }

    /// <summary>Light unless told otherwise.</summary>
    public RegistryReading Reading { get; init; }

    /// <summary>Has light lookups read this block instead of the newest. Nothing later is seen, revocations included.</summary>
    public Checkpoint? Checkpoint { get; init; }

    /// <summary>How long an entry is used without asking again, and so how late a revocation may be noticed.</summary>
    public int CacheSeconds { get; init; } = 60;

    /// <summary>How old the header of a light lookup may be; 0 for any age, on a chain that makes blocks only for transactions.</summary>
    public uint MaxBlockAgeSeconds { get; init; } = 600;

    /// <summary>Where devices reach the key manager, as <c>host:port</c>.</summary>
    public string? Manager { get; init; }

    /// <summary>Reads a network file.</summary>
    public static Outcome<DpkNetwork> Parse(ReadOnlySpan<byte> file)
    {
        if (file.Length > SettingsText.MaxLength)
            return new Refusal(RefusalCode.InputTooLarge, $"a network file has at most {SettingsText.MaxLength} bytes");
        try
        {
            return JsonSerializer.Deserialize<DpkNetwork>(SavedText.ToUtf8(file.ToArray()), Json)?.Checked()
                ?? Wrong("a network file holds a JSON object");
        }
        catch (JsonException fault)
        {
            // A name in brackets is an odd one, and may be a URL with a key.
            var place = fault.Path?.Split("['")[0];
            return Wrong(
                $"line {fault.LineNumber + 1}, at {place}: a network file is JSON with chainId, contract and nodes, and optionally quorum, confirmations, reading (light or full), checkpoint, cacheSeconds, maxBlockAgeSeconds and manager"
            );
        }
    }

    /// <summary>The network file.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, Json) + "\n";

    /// <summary>This, or what is wrong with it.</summary>
    public Outcome<DpkNetwork> Checked()
    {
        if (Nodes.Any(node => node is not { IsAbsoluteUri: true }))
            return Wrong("a blockchain node is a URL such as https://rpc.example.com");
        if (Confirmations is < 1 or > MostConfirmations)
            return Wrong($"confirmations is from 1 to {MostConfirmations}");
        if (ToChainSettings().Fault() is { } fault)
            return fault;
        if (CacheSeconds is < 0 or > 86_400)
            return Wrong("cacheSeconds is from 0 to 86400");
        if (Manager is not null && Endpoints.Parse(Manager).Refusal is { } unreadable)
            return unreadable;
        if (Reading == RegistryReading.Full)
            return Checkpoint is null ? this : Wrong("a checkpoint is for light reading");

        // A node that chooses the header alone can prove anything under it.
        return Checkpoint is not null || (Nodes.Distinct().Count() > 1 && Quorum is not 1)
            ? this
            : Wrong(
                "light reading needs at least two blockchain nodes that must agree, or a checkpoint; for a node of your own choose the reading 'full'"
            );
    }

    /// <summary>For a client of the chain.</summary>
    public ChainSettings ToChainSettings()
    {
        var settings = ChainSettings.Evm(ChainId, Nodes);
        settings.Quorum = Quorum;
        settings.Confirmations = Confirmations;
        return settings;
    }

    /// <summary>What is signed or sealed for this registry counts for no other.</summary>
    internal byte[] Statement(string what, ReadOnlySpan<byte> body = default) =>
        Tagged.Statement(what, new WireWriter().U64(ChainId).Fixed(Contract.ToArray()).Fixed(body).Written);

    private static Refusal Wrong(string what) => new(RefusalCode.InputMalformed, what);

    private sealed class AsText<T>(Func<string?, T?> parse) : JsonConverter<T>
        where T : struct
    {
        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            parse(reader.GetString()) ?? throw new JsonException();

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.ToString());
    }
}

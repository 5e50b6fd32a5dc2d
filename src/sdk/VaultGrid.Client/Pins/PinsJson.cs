using System.Text.Json;
using System.Text.Json.Serialization;
using VaultGrid.Client.Json;
using VaultGrid.Model.Tee;

namespace VaultGrid.Client;

/// <summary>The format of a pins file. An unknown member is refused: writing the file again would drop a newer program's pin.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    AllowDuplicateProperties = false,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    WriteIndented = true,
    NewLine = "\n",
    Converters = [
        typeof(ClusterIdConverter),
        typeof(NodeIdConverter),
        typeof(KeyIdConverter),
        typeof(HashConverter),
        typeof(TrustIdConverter),
        typeof(DomainIdConverter),
    ]
)]
[JsonSerializable(typeof(PinSet))]
internal sealed partial class PinsJson : JsonSerializerContext
{
    public static byte[] Write(PinSet pins) => [.. JsonSerializer.SerializeToUtf8Bytes(pins, Default.PinSet), (byte)'\n'];

    public static Outcome<PinSet> Read(byte[] utf8)
    {
        try
        {
            return JsonSerializer.Deserialize(utf8, Default.PinSet) switch
            {
                { Version: Client.PinSet.FormatVersion } pins when IsWhole(pins) => pins,
                { Version: not Client.PinSet.FormatVersion and var version } => new Refusal(
                    RefusalCode.InputUnsupported,
                    $"pins of version {version} need a newer program"
                ),
                _ => new Refusal(RefusalCode.InputMalformed, "not a pins file: it has a null or a wrong clause, or lists a cluster twice"),
            };
        }
        catch (JsonException fault)
        {
            return new Refusal(RefusalCode.InputMalformed, $"not a pins file: unexpected content at {fault.Path ?? "$"}");
        }
    }

    private static bool IsWhole(PinSet pins) =>
        HasNoNull(pins.Accounts)
        && HasNoNull(pins.Chains)
        && HasNoNull(pins.Domains)
        && HasNoNull(pins.Clusters)
        && pins.Clusters.All(cluster => HasNoNull(cluster.Devices) && HasNoNull(cluster.Keys) && IsDemand(cluster.Tee))
        && IsDemand(pins.Tee)
        && (pins.Freezes ?? []).All(text => KeyFreeze.TryParse(text, out _))
        && pins.Clusters.DistinctBy(cluster => cluster.Cluster).Count() == pins.Clusters.Count;

    private static bool IsDemand(IReadOnlyList<string>? clauses) =>
        clauses is null || (HasNoNull(clauses) && TeeDemand.Of(clauses).Refusal is null);

    private static bool HasNoNull(IEnumerable<object?> items) => items.All(item => item is not null);
}

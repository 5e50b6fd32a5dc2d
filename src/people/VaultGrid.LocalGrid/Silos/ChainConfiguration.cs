using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;

namespace VaultGrid.LocalGrid;

/// <summary>A chain as settings of silos.</summary>
public static class ChainConfiguration
{
    private static readonly JsonSerializerOptions Settable = new() { IgnoreReadOnlyProperties = true };

    /// <summary>Keys below <c>VaultGrid:Chains:</c> and the name, with their values.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Of(string name, ChainSettings settings) =>
        Flat($"VaultGrid:Chains:{name}", JsonSerializer.SerializeToNode(settings, Settable));

    /// <summary>A grid whose silos have the nodes of a chain that runs elsewhere.</summary>
    public static LocalGridOptions WithChain(this LocalGridOptions options, string name, ChainSettings settings)
    {
        ArgumentNullException.ThrowIfNull(options);
        return options with { Settings = options.Settings.Concat(Of(name, settings)).ToDictionary() };
    }

    /// <summary>A development grid is for trying chains: those of the environment that have no profile get Ethereum's.</summary>
    internal static IEnumerable<KeyValuePair<string, string>> AssumedProfiles()
    {
        const string Start = "VaultGrid__Chains__",
            End = "__ChainId";
        foreach (var name in Environment.GetEnvironmentVariables().Keys.Cast<string>())
        {
            if (!name.StartsWith(Start, StringComparison.Ordinal) || !name.EndsWith(End, StringComparison.Ordinal))
                continue;
            var profile = $"{name[..^End.Length]}__Profile";
            var isUnknown =
                ulong.TryParse(Environment.GetEnvironmentVariable(name), out var id) && EvmProfile.Of(ChainSettings.Evm(id)) is null;
            if (isUnknown && Environment.GetEnvironmentVariable(profile) is null)
                yield return new(profile, EvmProfile.Ethereum.Name);
        }
    }

    private static IEnumerable<KeyValuePair<string, string>> Flat(string key, JsonNode? value) =>
        value switch
        {
            null => [],
            JsonObject members => members.SelectMany(member => Flat($"{key}:{member.Key}", member.Value)),
            JsonArray items => items.SelectMany((item, index) => Flat($"{key}:{index}", item)),
            _ => [new(key, value.ToString())],
        };
}

using System.Numerics;
using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Audit;

/// <summary>The line <c>start</c> of an export that continues an earlier one.</summary>
internal static class AuditStartJson
{
    public static JsonObject Write(AuditStart start) =>
        new()
        {
            ["size"] = start.Size,
            ["edge"] = new JsonArray([.. start.Edge.Select(hash => (JsonNode)hash.ToString())]),
            ["chains"] = new JsonArray([
                .. start
                    .Chains.OrderBy(chain => chain.Key.ToString(), StringComparer.Ordinal)
                    .Select(chain => new JsonObject
                    {
                        ["chain"] = chain.Key.ToString(),
                        ["number"] = chain.Value.Number,
                        ["hash"] = chain.Value.Hash.ToString(),
                    }),
            ]),
        };

    /// <summary>Null where the line is malformed.</summary>
    public static AuditStart? Read(JsonNode line)
    {
        if (line is not JsonObject start || NumberOf(start["size"]) is not { } size)
            return null;
        if (start["edge"] is not JsonArray hashes || start["chains"] is not JsonArray ends)
            return null;
        var edge = hashes.Select(HashOf).OfType<Hash256>().ToList();
        if (edge.Count != hashes.Count || edge.Count != BitOperations.PopCount(size))
            return null;

        var chains = new Dictionary<Hash256, (ulong, Hash256)>();
        foreach (var end in ends.Select(end => end as JsonObject))
        {
            if ((HashOf(end?["chain"]), NumberOf(end?["number"]), HashOf(end?["hash"])) is not ({ } chain, { } number, { } hash))
                return null;
            chains[chain] = (number, hash);
        }

        return new AuditStart(size, edge, chains);
    }

    private static ulong? NumberOf(JsonNode? node) => node is JsonValue value && value.TryGetValue<ulong>(out var number) ? number : null;

    private static Hash256? HashOf(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue<string>(out var text) && Hash256.TryParse(text, out var hash) ? hash : null;
}

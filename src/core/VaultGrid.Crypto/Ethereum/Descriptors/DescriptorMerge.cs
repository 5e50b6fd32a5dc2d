using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>Puts two ERC-7730 files together: the one that includes another has the last word.</summary>
internal static class DescriptorMerge
{
    private static readonly JsonDocumentOptions Unique = new() { AllowDuplicateProperties = false };

    internal static Outcome<byte[]> Merge(ReadOnlySpan<byte> file, ReadOnlySpan<byte> included)
    {
        try
        {
            if (
                JsonNode.Parse(file, documentOptions: Unique) is not JsonObject outer
                || JsonNode.Parse(included, documentOptions: Unique) is not JsonObject inner
            )
                return Malformed();
            outer.Remove("includes");
            return Encoding.UTF8.GetBytes(Merge(inner, outer).ToJsonString());
        }
        catch (Exception fault) when (fault is JsonException or InvalidOperationException or FormatException)
        {
            return Malformed();
        }
    }

    private static JsonObject Merge(JsonObject below, JsonObject above)
    {
        var merged = below.DeepClone().AsObject();
        foreach (var (name, value) in above)
        {
            merged[name] = (merged[name], value) switch
            {
                (JsonObject old, JsonObject given) => Merge(old, given),
                (JsonArray old, JsonArray given) when name == "fields" => Fields(old, given),
                _ => value?.DeepClone(),
            };
        }

        return merged;
    }

    // Fields of the same path are one; further ones follow.
    private static JsonArray Fields(JsonArray below, JsonArray above)
    {
        var merged = new List<JsonNode?>(below.Select(field => field?.DeepClone()));
        foreach (var field in above)
        {
            var place = merged.FindIndex(old =>
                old is JsonObject && field is JsonObject && old["path"] is { } path && JsonNode.DeepEquals(path, field["path"])
            );
            if (place < 0)
                merged.Add(field?.DeepClone());
            else
                merged[place] = Merge(merged[place]!.AsObject(), field!.AsObject());
        }

        return [.. merged];
    }

    private static Refusal Malformed() => new(RefusalCode.InputMalformed, "one of the descriptors is not a JSON object");
}

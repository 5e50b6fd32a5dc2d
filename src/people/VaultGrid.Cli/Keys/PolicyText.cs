using System.Text.Json.Nodes;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>A policy as JSON and for people.</summary>
internal static class PolicyText
{
    public static JsonObject Json(KeyPolicy policy) => JsonNode.Parse(policy.ToUtf8())!.AsObject();

    public static IReadOnlyList<Report.Part> Lines(KeyPolicy policy) =>
        [.. PolicySummary.Of(policy).Select(line => new Report.Part.Field(line.Label, line.Value))];
}

using System.Text.Json.Nodes;

namespace VaultGrid.Testing;

/// <summary>A client's REST call, in the hands of the <see cref="LyingRelay"/>. Change it with <c>with</c>.</summary>
/// <param name="Method"><c>GET</c> or <c>POST</c>.</param>
/// <param name="Path">The path after <c>/v1</c>.</param>
/// <param name="Query">Empty, or <c>?</c> and the parameters.</param>
/// <param name="Body">JSON, or empty.</param>
/// <param name="Caller">The identity that the relay names to the grid.</param>
internal sealed record RelayCall(string Method, string Path, string Query, string Body, string Caller)
{
    public JsonNode Json => JsonNode.Parse(Body)!;
}

/// <summary>The answer to a <see cref="RelayCall"/>.</summary>
internal sealed record RelayAnswer(int Status, string Body)
{
    public bool IsSuccess => Status is >= 200 and < 300;

    /// <summary>A new copy of the body each time.</summary>
    public JsonNode Json => JsonNode.Parse(Body)!;

    public static RelayAnswer Of(JsonNode body) => new(200, body.ToJsonString());

    public static RelayAnswer Refused(RefusalCode code, int status = 404) =>
        new(
            status,
            new JsonObject
            {
                ["type"] = "about:blank",
                ["title"] = "Refused",
                ["status"] = status,
                ["detail"] = "says the lying relay",
                ["code"] = code.Name(),
            }.ToJsonString()
        );
}

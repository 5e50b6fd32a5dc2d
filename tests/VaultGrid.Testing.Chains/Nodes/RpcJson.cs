namespace VaultGrid.Testing.Chains;

internal static class RpcJson
{
    public static string Text(this JsonNode? json) => (string?)json ?? throw new RpcException(-32602, "a parameter is missing");

    public static JsonArray ToJsonArray<T>(this IEnumerable<T> items, Func<T, JsonNode?> write) => [.. items.Select(write)];
}

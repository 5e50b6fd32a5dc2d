namespace VaultGrid.Chain;

/// <summary>Members of a node's answer. A member that is null counts as missing.</summary>
internal static class NodeJson
{
    public static JsonElement? OrNull(this JsonElement json) => json.ValueKind == JsonValueKind.Null ? null : json;

    public static JsonElement? Member(this JsonElement json, string name) =>
        json.TryGetProperty(name, out var member) ? member.OrNull() : null;

    public static string Text(this JsonElement json, string? name = null) =>
        (name is null ? json : json.GetProperty(name)).GetString() ?? throw new FormatException("A text is missing.");
}

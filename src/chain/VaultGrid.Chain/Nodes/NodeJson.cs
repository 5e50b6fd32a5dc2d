namespace VaultGrid.Chain;

/// <summary>Members of a node's answer. A member that is null counts as missing.</summary>
internal static class NodeJson
{
    public static JsonElement? OrNull(this JsonElement json) => json.ValueKind == JsonValueKind.Null ? null : json;

    public static JsonElement? Member(this JsonElement json, string name) =>
        json.TryGetProperty(name, out var member) ? member.OrNull() : null;

    public static string Text(this JsonElement json, string? name = null) =>
        (name is null ? json : json.GetProperty(name)).GetString() ?? throw new FormatException("A text is missing.");

    /// <summary>Moves to the value of an object's next member that isn't null. False at the object's end.</summary>
    public static bool NextMember(this scoped ref Utf8JsonReader json, out ReadOnlySpan<byte> name)
    {
        while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
        {
            name = json.ValueSpan;
            if (json.Read() && json.TokenType != JsonTokenType.Null)
                return true;
        }

        name = default;
        return false;
    }

    /// <summary>Moves to a list's next item. False at the list's end.</summary>
    public static bool NextItem(this ref Utf8JsonReader json) => json.Read() && json.TokenType != JsonTokenType.EndArray;

    /// <summary>Reads a list of objects. An item of another shape is null, and spoils no other.</summary>
    public static List<T?> Items<T>(this ref Utf8JsonReader json, ResultReader<T?> read)
        where T : class
    {
        var items = new List<T?>();
        for (json.Expect(JsonTokenType.StartArray); json.NextItem(); )
        {
            var start = json;
            try
            {
                items.Add(read(ref json));
            }
            catch (Exception failure) when (IsMisshapen(failure))
            {
                json = start;
                json.Skip();
                items.Add(null);
            }
        }

        return items;
    }

    public static void Expect(this ref Utf8JsonReader json, JsonTokenType token)
    {
        if (json.TokenType != token)
            throw new FormatException($"A {token} is missing.");
    }

    /// <summary>True for how JsonElement and the constructors of hashes and addresses refuse a value of another shape.</summary>
    public static bool IsMisshapen(Exception failure) =>
        failure is FormatException or InvalidOperationException or KeyNotFoundException or OverflowException or ArgumentException;
}

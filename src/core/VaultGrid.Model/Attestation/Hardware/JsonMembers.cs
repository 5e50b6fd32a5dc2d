using System.Text.Json;

namespace VaultGrid.Model.Tee;

/// <summary>Members of the makers' JSON. One that is absent or has another type throws what <see cref="Malformed"/> knows.</summary>
internal static class JsonMembers
{
    public static string Text(this JsonElement json, string name) => json.GetProperty(name).Text();

    public static string Text(this JsonElement json) => json.GetString() ?? throw new InvalidDataException("a text is null");

    public static byte[] Hex(this JsonElement json, string name) => Convert.FromHexString(json.Text(name));

    public static int Number(this JsonElement json, string name) => json.GetProperty(name).GetInt32();

    /// <summary>The items of an array; none if it is absent.</summary>
    public static T[] Items<T>(this JsonElement json, string name, Func<JsonElement, T> read) =>
        json.TryGetProperty(name, out var array) ? [.. array.EnumerateArray().Select(read)] : [];
}

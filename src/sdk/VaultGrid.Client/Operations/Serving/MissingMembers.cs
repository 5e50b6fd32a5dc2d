using System.Buffers;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using VaultGrid.Client.Json;

namespace VaultGrid.Client;

/// <summary>
/// Finds the required members that a refused body lacks. The serializer names them only in text that also names our types.
/// </summary>
internal static class MissingMembers
{
    /// <summary>Those of the object at a path such as <c>$.approvals[1]</c>; none where the body is wrong in another way.</summary>
    public static IReadOnlyList<string> At(string path, ReadOnlySequence<byte> body, JsonTypeInfo type)
    {
        try
        {
            using var document = JsonDocument.Parse(body, new JsonDocumentOptions { MaxDepth = VaultGridJson.DepthMax });
            return At(path.Split(['$', '.', '[', ']'], StringSplitOptions.RemoveEmptyEntries), document.RootElement, type);
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            // Not JSON, or a name in it is not valid Unicode.
            return [];
        }
    }

    private static IReadOnlyList<string> At(ReadOnlySpan<string> path, JsonElement value, JsonTypeInfo type)
    {
        if (path is not [var step, .. var rest])
        {
            return value.ValueKind == JsonValueKind.Object
                ?
                [
                    .. type
                        .Properties.Where(member => member.IsRequired && !value.TryGetProperty(member.Name, out _))
                        .Select(member => member.Name),
                ]
                : [];
        }

        if (value.ValueKind == JsonValueKind.Array && type.ElementType is { } item)
        {
            return int.TryParse(step, NumberStyles.None, CultureInfo.InvariantCulture, out var index) && index < value.GetArrayLength()
                ? At(rest, value[index], type.Options.GetTypeInfo(item))
                : [];
        }

        return
            value.ValueKind == JsonValueKind.Object
            && value.TryGetProperty(step, out var child)
            && type.Properties.FirstOrDefault(member => member.Name == step) is { } known
            ? At(rest, child, type.Options.GetTypeInfo(known.PropertyType))
            : [];
    }
}

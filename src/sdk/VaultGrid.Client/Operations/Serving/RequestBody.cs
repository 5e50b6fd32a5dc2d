using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Client;

/// <summary>Reads the JSON of a request strictly, for all who serve the table of operations.</summary>
internal static class RequestBody
{
    private const int PathMax = 100;

    public static Outcome<T> Parse<T>(ReadOnlySequence<byte> body, JsonTypeInfo<T> type)
        where T : notnull
    {
        try
        {
            var reader = new Utf8JsonReader(body, new JsonReaderOptions { MaxDepth = VaultGridJson.DepthMax });
            var value = JsonSerializer.Deserialize(ref reader, type);
            if (value is null)
                return Malformed("it is null");

            // Throws where anything follows the JSON text.
            _ = reader.Read();
            return value;
        }
        catch (WireFormatException failure)
        {
            return Malformed($"at {Where(failure)}: {failure.Expected}");
        }
        catch (JsonException failure)
        {
            // The serializer's own words name types of this program: they stay here.
            var fault = MissingMembers.At(failure.Path ?? "$", body, type) switch
            {
                [] => "it is not JSON, or a member is unknown, missing, doubled or of another type than /openapi/v1.json says",
                [var member] => $"the member '{member}' is missing",
                var members => $"the members '{string.Join("', '", members)}' are missing",
            };
            return Malformed($"at {Where(failure)} {fault}");
        }
    }

    private static string Where(JsonException failure) =>
        failure.Path is { Length: > 0 and <= PathMax } path && PlainText.IsPlain(path) ? path : "$";

    private static Refusal Malformed(string why) => new(RefusalCode.InputMalformed, $"the body can't be taken: {why}");
}

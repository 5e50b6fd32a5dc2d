using System.Text.Json;
using System.Text.Json.Serialization;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.WebConsole;

[JsonSerializable(typeof(RequestReading))]
[JsonSerializable(typeof(SummaryLine[]))]
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
internal sealed partial class ReadingJson : JsonSerializerContext
{
    /// <summary>With the spellings of the REST interface, as the pages expect them.</summary>
    public static ReadingJson Pages => field ??= new(new JsonSerializerOptions(VaultGridJson.Requests.Options));
}

using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace VaultGrid.Cli.Dpk;

/// <summary>A request whose body, if it has one, is an object of texts.</summary>
internal sealed class JsonRequest(HttpContext http, Dictionary<string, string?>? members)
{
    public const int BodyLimit = 4096;

    public HttpContext Http => http;

    /// <summary>The method, then the segments of the path.</summary>
    public string[] Route { get; } =
    [http.Request.Method, .. (http.Request.Path.Value ?? "").Split('/', StringSplitOptions.RemoveEmptyEntries)];

    public CancellationToken Aborted => http.RequestAborted;

    public string? this[string member] => members?.GetValueOrDefault(member);

    public static async Task<Outcome<JsonRequest>> ReadAsync(HttpContext http)
    {
        try
        {
            return new JsonRequest(
                http,
                HttpMethods.IsPost(http.Request.Method)
                    ? await JsonSerializer.DeserializeAsync<Dictionary<string, string?>>(
                        http.Request.Body,
                        cancellationToken: http.RequestAborted
                    )
                    : null
            );
        }
        catch (Exception fault) when (fault is JsonException or BadHttpRequestException)
        {
            return new Refusal(RefusalCode.InputMalformed, $"the body is a JSON object of strings, of at most {BodyLimit} bytes");
        }
    }
}

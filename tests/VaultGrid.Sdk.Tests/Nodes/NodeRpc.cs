using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Chain;

namespace VaultGrid.Sdk.Tests;

/// <summary>A test's own way to a blockchain node, beside the wallet's. No call is repeated.</summary>
public sealed record NodeRpc(Uri Url, string? CredentialsFile = null)
{
    // A connection that waits for the next call may be closed by the node just as that call is made.
    private static readonly HttpClient Http = new(
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            PooledConnectionLifetime = TimeSpan.Zero,
        }
    );

    public NodeSettings Settings() => new() { Url = Url, CredentialsFile = CredentialsFile };

    public async Task<JsonNode?> CallAsync(string method, params JsonNode?[] parameters)
    {
        var (result, error) = await AskAsync(method, parameters);
        return error is null ? result : throw new InvalidOperationException($"the node refuses {method}: {error}");
    }

    public async Task<string> TextAsync(string method, params JsonNode?[] parameters) => $"{await CallAsync(method, parameters)}";

    public async Task<(JsonNode? Result, string? Error)> AskAsync(string method, params JsonNode?[] parameters)
    {
        var call = new JsonObject
        {
            ["jsonrpc"] = "2.0",
            ["id"] = 1,
            ["method"] = method,
            ["params"] = new JsonArray(parameters),
        };
        using var request = new HttpRequestMessage(HttpMethod.Post, Url);
        request.Content = new StringContent(call.ToJsonString(), Encoding.UTF8, "application/json");
        var login = CredentialsFile is null ? Uri.UnescapeDataString(Url.UserInfo) : await File.ReadAllTextAsync(CredentialsFile);
        if (login.Length > 0)
            request.Headers.Authorization = new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(login.Trim())));

        using var response = await Http.SendAsync(request);
        try
        {
            var answer = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
            return (answer["result"], answer["error"]?.ToJsonString());
        }
        catch (JsonException)
        {
            return (null, $"HTTP {(int)response.StatusCode}; check its address and CREDENTIALS");
        }
    }
}

using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace VaultGrid.Agent.Tests.Kms;

/// <summary>A signed request that no SDK would send.</summary>
internal sealed record KmsCall(string Operation, string Body)
{
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false });

    public string AccessKey { get; init; } = KmsDesk.AccessKey;

    public string Secret { get; init; } = KmsDesk.Secret;

    public string Service { get; init; } = "kms";

    public TimeSpan ClockOffset { get; init; }

    public string[] SignedHeaders { get; init; } = ["host", "x-amz-date", "x-amz-target"];

    /// <summary>Changes the request after it is signed.</summary>
    public Action<HttpRequestMessage>? Afterwards { get; init; }

    public async Task<KmsAnswer> SendAsync(AgentProcess agent)
    {
        var address = agent.Address("kms");
        var date = (DateTime.UtcNow + ClockOffset).ToString("yyyyMMdd'T'HHmmss'Z'", CultureInfo.InvariantCulture);
        var headers = new Dictionary<string, string>
        {
            ["host"] = address.Authority,
            ["x-amz-date"] = date,
            ["x-amz-target"] = $"TrentService.{Operation}",
        };
        var names = string.Join(';', SignedHeaders);
        var canonical = $"POST\n/\n\n{string.Concat(SignedHeaders.Select(name => $"{name}:{headers[name]}\n"))}\n{names}\n{Hash(Body)}";
        string[] scope = [date[..8], KmsDesk.Region, Service, "aws4_request"];
        var signature = scope
            .Append($"AWS4-HMAC-SHA256\n{date}\n{string.Join('/', scope)}\n{Hash(canonical)}")
            .Aggregate(Encoding.UTF8.GetBytes($"AWS4{Secret}"), (key, text) => HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(text)));
        headers["authorization"] =
            $"AWS4-HMAC-SHA256 Credential={AccessKey}/{string.Join('/', scope)}, SignedHeaders={names}, "
            + $"Signature={Convert.ToHexStringLower(signature)}";

        using var request = new HttpRequestMessage(HttpMethod.Post, address) { Content = new StringContent(Body) };
        foreach (var (name, value) in headers)
            request.Headers.TryAddWithoutValidation(name, value);
        Afterwards?.Invoke(request);
        using var response = await Http.SendAsync(request, Cancel);
        return new KmsAnswer((int)response.StatusCode, await response.Content.ReadAsStringAsync(Cancel));
    }

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}

internal sealed record KmsAnswer(int Status, string Body)
{
    public JsonObject Json => JsonNode.Parse(Body)!.AsObject();

    public (int Status, string? Type) Error => (Status, (string?)Json["__type"]);
}

using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>Every parameter of every resource that the OpenAPI document lists is wrong once, while all others are right.</summary>
public sealed partial class ParameterGuardTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    [Fact]
    public async Task One_wrong_parameter_is_refused_before_the_grid_is_asked()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options =>
            options.Limits.BurstPerCaller = Math.Max(options.Limits.BurstPerCaller, 1000)
        );
        var (client, peer) = (relay.Raw(), relay.Raw(fixture.Authorities.Relay("peer")));
        var paths = JsonNode.Parse(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Json", "openapi-v1.json")))![
            "paths"
        ]!.AsObject();
        foreach (
            var (path, method, operation) in paths.SelectMany(path =>
                path.Value!.AsObject().Select(one => (path.Key, HttpMethod.Parse(one.Key), one.Value!))
            )
        )
        {
            var parameters = (operation["parameters"]?.AsArray() ?? []).ToDictionary(
                one => (string)one!["name"]!,
                one => (string)one!["in"]! == "query"
            );

            // With all of them right it gets as far as the body, which is left out.
            using var good = await AskAsync(null);
            Assert.True(
                good.StatusCode == (operation["requestBody"] is null ? HttpStatusCode.OK : HttpStatusCode.UnsupportedMediaType),
                $"{good.RequestMessage}: {good.StatusCode}"
            );
            relay.Grid.Calls.Clear();
            foreach (var (name, isQuery) in parameters.Where(one => !IsCheckedByGrid(one.Key, one.Value, path)))
            {
                using var response = await AskAsync(name);
                Assert.True(response.StatusCode == HttpStatusCode.BadRequest, $"{response.RequestMessage}: {response.StatusCode}");
                await Problems.AssertAsync(
                    response,
                    HttpStatusCode.BadRequest,
                    isQuery && name is not ("path" or "name") ? RefusalCode.PageInvalid : RefusalCode.InputMalformed
                );
                Assert.Empty(relay.Grid.Calls);
            }

            async Task<HttpResponseMessage> AskAsync(string? wrong)
            {
                var query = parameters
                    .Where(one => one.Value && (one.Key == wrong || one.Key is "nonce" or "path"))
                    .Select(one => $"{one.Key}={(one.Key == wrong ? "%00" : Good(one.Key, path))}");
                var filled = Parameter()
                    .Replace(path, found => found.Groups[1].Value == wrong
                            ? wrong is "account" or "payment"
                                ? "-"
                                : "0"
                            : Good(found.Groups[1].Value, path));
                using var request = new HttpRequestMessage(method, $"{filled}?{string.Join('&', query)}".TrimEnd('?'));
                return await (path.Contains("/door/", StringComparison.Ordinal) ? peer : client).SendAsync(request);
            }
        }
    }

    // The grid checks these, for callers of its grains too.
    private static bool IsCheckedByGrid(string name, bool isQuery, string path) =>
        isQuery
            ? name is "type" or "account" or "reference" or "address" or "case"
                || (name == "state" && path.Split('/').Any(step => step is "wallet" or "screenings"))
            : name is "batch" or "cursor" or "webhook" || path.StartsWith("/v1/freezable-keys/", StringComparison.Ordinal);

    private static string Good(string name, string path) =>
        name switch
        {
            "cluster" or "node" => "1",
            "path" => "m",
            "account" or "payment" => "main",
            "request" or "chain" or "domain" => "0b5f3c1e-9a67-4c58-8e7f-1d2c3b4a5968",
            "key" when !path.Split('/').Any(step => step is "door" or "shared-keys" or "screenings" or "freezes") => "main",
            _ => Hash256.Sha256([1]).ToString(),
        };

    [GeneratedRegex(@"\{(\w+)\}")]
    private static partial Regex Parameter();
}

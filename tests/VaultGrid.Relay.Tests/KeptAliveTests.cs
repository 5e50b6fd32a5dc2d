using System.Net;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>Ordinary HTTP/1.1 clients: one connection, one request after another, whatever came of the last.</summary>
public sealed class KeptAliveTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    private const string Good = """{"request":"0x7b7d"}""";
    private const int Largest = 5 << 20;

    public static TheoryData<string, string, bool, HttpStatusCode> Firsts =>
        new()
        {
            { "/v1/requests", Good, false, HttpStatusCode.OK },
            { "/v1/requests", Good, true, HttpStatusCode.OK },
            { "/v1/requests", "{", false, HttpStatusCode.BadRequest },
            { "/v1/requests", new string(' ', Largest + 1), false, HttpStatusCode.RequestEntityTooLarge },
            { "/v1/requests", new string(' ', Largest + 1), true, HttpStatusCode.RequestEntityTooLarge },
            { "/v1/requests", new string(' ', 4 * Largest), false, HttpStatusCode.RequestEntityTooLarge },
            { "/v1/clusters/1/sync", Good, false, HttpStatusCode.BadRequest },
            { "/v1/nothing", Good, false, HttpStatusCode.NotFound },
        };

    [Theory, MemberData(nameof(Firsts))]
    public async Task A_connection_serves_the_next_POST(string path, string body, bool chunked, HttpStatusCode status)
    {
        var connections = 0;
        using var http = fixture.Relay.Raw(fixture.Authorities.Client("python"), () => connections++);
        for (var turn = 0; turn < 3; turn++)
        {
            using var first = new HttpRequestMessage(HttpMethod.Post, path) { Content = TestRelay.Json(body) };
            first.Headers.TransferEncodingChunked = chunked;
            using var answer = await http.SendAsync(first, TestContext.Current.CancellationToken);
            Assert.Equal((status, HttpVersion.Version11), (answer.StatusCode, answer.Version));

            using var next = await http.PostAsync("/v1/requests", TestRelay.Json(Good), TestContext.Current.CancellationToken);
            Assert.Equal(HttpStatusCode.OK, next.StatusCode);
        }

        Assert.Equal(1, connections);
    }
}

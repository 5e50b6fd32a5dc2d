using System.Net;
using System.Text;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>Who gets at the web console, and what its own resources refuse. Its pages are tested in tests/browser.</summary>
public sealed class ConsoleTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    private const string Token = "0123456789abcdef0123456789abcdef";

    private static readonly string Reading = $"/console/api/requests/{Filled.Of<RequestId>()}";

    private readonly HttpClient _client = fixture.Relay.Raw();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Sec-Fetch-Site", "cross-site")]
    [InlineData("Sec-Fetch-Site", "same-site")]
    [InlineData("Origin", "https://other.example")]
    [InlineData("Origin", "null")]
    public async Task Another_site_may_link_to_the_console_and_ask_nothing(string header, string value)
    {
        _client.DefaultRequestHeaders.Add(header, value);
        await RefusesAsync(HttpMethod.Get, "/console", HttpStatusCode.Forbidden, RefusalCode.CallerRefused);
        _client.DefaultRequestHeaders.Add("Sec-Fetch-Dest", "document");
        await RefusesAsync(HttpMethod.Get, "/v1/grid", HttpStatusCode.Forbidden, RefusalCode.CallerRefused);
        await RefusesAsync(
            HttpMethod.Post,
            $"/v1/requests/{Filled.Of<RequestId>()}/execute",
            HttpStatusCode.Forbidden,
            RefusalCode.CallerRefused
        );
        Assert.StartsWith("<!doctype html>", await TextAsync(_client, "/console"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_token_stands_for_its_client_at_the_local_port_and_nowhere_else()
    {
        var (console, health) = (Local(Token + "\r\n"), FreePort.Take());
        await using var relay = await TestRelay.StartAsync(fixture.Authorities, options =>
            (options.LocalConsole, options.HealthPort) = (console, health)
        );
        using var browser = new HttpClient { BaseAddress = new Uri($"http://localhost:{console.Port}") };
        Assert.NotEmpty(await TextAsync(browser, "/console/pages/overview.js"));
        await RefusesAsync(HttpMethod.Get, "/v1/grid", HttpStatusCode.Unauthorized, RefusalCode.CallerUnauthenticated, browser);
        browser.DefaultRequestHeaders.Authorization = new("Bearer", Token[1..]);
        await RefusesAsync(HttpMethod.Get, "/console/api/caller", HttpStatusCode.Unauthorized, RefusalCode.CallerUnauthenticated, browser);
        browser.DefaultRequestHeaders.Authorization = new("Bearer", Token);
        Assert.Equal("\"vaultgrid://client/desk\"", await TextAsync(browser, "/console/api/caller"));
        await RefusesAsync(
            HttpMethod.Get,
            $"http://127.0.0.1:{health}/v1/grid",
            HttpStatusCode.Unauthorized,
            RefusalCode.CallerUnauthenticated,
            browser
        );
    }

    [Theory]
    [InlineData("secret", 8444, "desk", "32 or more")]
    [InlineData(Token, 8443, "desk", "another port")]
    [InlineData(Token, 8444, "client/desk", "a client's name")]
    public void A_relay_does_not_start_with_a_local_console_that_is_set_wrong(string token, int port, string client, string why)
    {
        var console = Local(token);
        (console.Port, console.Client) = (port, client);
        Assert.Contains(
            why,
            Assert.Throws<RelayStartException>(() => new LocalConsoleDoor(new RelayOptions { LocalConsole = console })).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task What_cannot_be_read_or_verified_is_refused()
    {
        await RefusesAsync(HttpMethod.Get, "/console/none.js", HttpStatusCode.NotFound, RefusalCode.ResourceUnknown);
        await RefusesAsync(HttpMethod.Get, "/console/api/requests/17", HttpStatusCode.BadRequest, RefusalCode.InputMalformed);
        await RefusesAsync(HttpMethod.Get, Reading, HttpStatusCode.BadRequest, RefusalCode.RequestMalformed);
        await RefusesAsync(HttpMethod.Post, "/console/api/clusters/0/verify", HttpStatusCode.BadRequest, RefusalCode.InputMalformed);
        await RefusesAsync(
            HttpMethod.Post,
            "/console/api/clusters/3/verify",
            HttpStatusCode.RequestEntityTooLarge,
            RefusalCode.InputTooLarge
        );
    }

    [Fact]
    public async Task The_grid_is_asked_with_the_rights_of_the_caller()
    {
        await using var relay = await TestRelay.StartAsync(fixture.Authorities);
        relay.Grid.Before = (call, _) =>
            Task.FromResult(call.Caller.Identity.Name == "raw" ? new Refusal(RefusalCode.CallerRefused, "no right") : null);
        await RefusesAsync(
            HttpMethod.Post,
            "/console/api/clusters/1/verify",
            HttpStatusCode.Forbidden,
            RefusalCode.CallerRefused,
            relay.Raw()
        );
        await RefusesAsync(HttpMethod.Get, Reading, HttpStatusCode.Forbidden, RefusalCode.CallerRefused, relay.Raw());
    }

    [Theory]
    [InlineData("/console/api/clusters/1/verify", "this resource takes no body")]
    [InlineData("/console/api/policy", "the member 'document' is missing")]
    public async Task Wrong_body_is_refused(string path, string why)
    {
        using var response = await _client.PostAsync(new Uri(path, UriKind.Relative), TestRelay.Json("{}"), Cancel);
        var detail = await Problems.AssertAsync(response, HttpStatusCode.BadRequest, RefusalCode.InputMalformed);
        Assert.EndsWith(why, detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("good morning", "good morning")]
    [InlineData("good night", "not the document that the request names")]
    public async Task Words_and_hash_come_from_the_bytes_whatever_the_grid_says(string document, string told)
    {
        var request = RequestDocument.Of(
            new SignRequest
            {
                Id = Filled.Of<RequestId>(),
                Cluster = new ClusterId(1),
                Policy = default,
                Revocations = 1,
                Expires = DateTimeOffset.UnixEpoch.AddYears(60),
                Purpose = "a greeting",
                Key = default,
                Path = DerivationPath.Master,
                Subject = new SigningSubject.Document(SigningAlgorithm.EthereumMessage, Hash256.Sha256("good morning"u8)),
            }
        );
        await using var relay = await TestRelay.StartAsync(fixture.Authorities);
        relay.Grid.Prepared = [Filled.Of<RequestStatus>() with { Request = request.Utf8, Document = Encoding.UTF8.GetBytes(document) }];
        var reading = await TextAsync(relay.Raw(), Reading);
        Assert.Contains(request.Hash.ToString(), reading, StringComparison.Ordinal);
        Assert.Contains(told, reading, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Silo_cannot_show_a_part_of_a_request_beside_the_hash_that_approves_all()
    {
        var items = new BatchDocument([new BatchItem(new byte[32]), new BatchItem(new byte[32])]);
        var request = new SignRequest
        {
            Id = Filled.Of<RequestId>(),
            Cluster = new ClusterId(1),
            Policy = default,
            Revocations = 1,
            Expires = DateTimeOffset.UnixEpoch.AddYears(60),
            Purpose = "payouts",
            Key = default,
            Path = DerivationPath.Master,
            Subject = items.SubjectFor(SigningAlgorithm.EcdsaSecp256k1),
        };
        var batch = RequestDocument.Of(request);
        var payment = RequestDocument.Of(request with { Subject = new SigningSubject.EthereumTransaction(new byte[1]), FeeCeiling = 1 });
        await using var relay = await TestRelay.StartAsync(fixture.Authorities);
        foreach (
            var (whole, part) in new[]
            {
                (batch, items.ItemAt(batch.Utf8, 0).ToBytes()),
                (payment, new ReplacementDocument(payment.Utf8, default, Hash256.Sha256([2])).ToBytes()),
            }
        )
        {
            relay.Grid.Prepared = [Filled.Of<RequestStatus>() with { Request = part, Document = new byte[] { 2 } }];
            var reading = await TextAsync(relay.Raw(), Reading);
            Assert.DoesNotContain(whole.Hash.ToString(), reading, StringComparison.Ordinal);
            Assert.Contains("approvals of another request", reading, StringComparison.Ordinal);
        }
    }

    private static Task<string> TextAsync(HttpClient client, string path) => client.GetStringAsync(new Uri(path, UriKind.Relative), Cancel);

    private LocalConsole Local(string token)
    {
        var file = Path.Combine(fixture.Authorities.Folder, "token");
        File.WriteAllText(file, token);
        return new LocalConsole
        {
            Port = FreePort.Take(),
            Client = "desk",
            TokenFile = file,
        };
    }

    private async Task RefusesAsync(HttpMethod method, string path, HttpStatusCode status, RefusalCode code, HttpClient? client = null)
    {
        using var request = new HttpRequestMessage(method, path);
        using var response = await (client ?? _client).SendAsync(request, Cancel);
        await Problems.AssertAsync(response, status, code);
    }
}

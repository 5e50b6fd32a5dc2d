using System.Net;
using System.Text;
using System.Text.Json.Nodes;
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
        Assert.StartsWith("<!doctype html>", await TextAsync(_client, "/console/"), StringComparison.Ordinal);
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
    [InlineData("good morning", "good morning", true)]
    [InlineData("good night", "not the document that the request names", false)]
    public async Task Words_and_hash_come_from_the_bytes_whatever_the_grid_says(string document, string told, bool isRead)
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
        var members = JsonNode.Parse(reading)!;
        Assert.Equal(isRead, (bool?)members["isRead"]);
        Assert.Equal(request.Request.Expires, (DateTimeOffset?)members["expires"]);
    }

    [Fact]
    public async Task Payee_who_is_paid_in_another_way_does_not_hide_in_a_batch()
    {
        const string Dai = "0x6B175474E89094C44Da98b954EedeAC495271d0F";
        static string Word(char digit) => new string(digit, 40).PadLeft(64, '0');
        static BatchItem Item(ulong nonce, string call) =>
            new(
                new Crypto.Ethereum.Eip1559Transaction
                {
                    ChainId = 1,
                    Nonce = nonce,
                    To = Crypto.Ethereum.EthereumAddress.Parse(Dai).Value,
                    Value = 0,
                    Data = Convert.FromHexString($"{call}{1_500_000:x64}"),
                    GasLimit = 60_000,
                    MaxFeePerGas = 30_000_000_000,
                    MaxPriorityFeePerGas = 1_000_000_000,
                }.EncodeUnsigned()
            );

        // The second is transferFrom, by which an account can pay its own DAI without an allowance.
        var items = new BatchDocument([Item(0, $"a9059cbb{Word('1')}"), Item(1, $"23b872dd{Word('2')}{Word('3')}")]);
        var request = RequestDocument.Of(
            new SignRequest
            {
                Id = Filled.Of<RequestId>(),
                Cluster = new ClusterId(1),
                Policy = default,
                Revocations = 1,
                Expires = DateTimeOffset.UnixEpoch.AddYears(60),
                Purpose = "payouts",
                Key = default,
                Path = DerivationPath.Master,
                Subject = items.SubjectFor(SigningAlgorithm.EthereumTransaction),
            }
        );
        await using var relay = await TestRelay.StartAsync(fixture.Authorities);
        relay.Grid.Prepared = [Filled.Of<RequestStatus>() with { Request = request.Utf8, Document = items.ToBytes() }];

        var reading = JsonNode.Parse(await TextAsync(relay.Raw(), Reading))!;
        var payees = reading["facts"]!.AsArray().Where(line => (string?)line!["label"] == "payees").Select(line => (string)line!["value"]!);
        var warnings = reading["warnings"]!.AsArray().Select(warning => (string)warning!);
        Assert.Multiple(
            () => Assert.Contains("1 not looked up, since no plain transfer to an address pays them", payees),
            () => Assert.StartsWith("nonce 1 is no plain payout", Assert.Single(warnings), StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(true, "Pay 1.5 PLAY to ", "approved by Treasurer (admin/1); no more needed")]
    [InlineData(false, "Pay 1500000 smallest units of the token ", null)]
    public async Task Names_count_only_from_the_policy_that_the_request_names(bool isNamed, string headline, string? progress)
    {
        const string Contract = "0x5FbDB2315678afecb367f032d93F642f64180aa3",
            Payee = "0x8617E340B3D01FA5F11F306F4090FD50E238070D",
            Admin = "vaultgrid://admin/1";
        var policy = new KeyPolicy
        {
            KeyId = Filled.Of<KeyId>(),
            Number = 1,
            Predecessor = null,
            Quorum = 1,
            Admins = [new PolicyAdmin(Admin, default)],
            Algorithms = [SigningAlgorithm.EthereumTransaction],
            Paths = [],
            Names = [new AdminName(Admin, "Treasurer")],
            TokenNames = [Model.Effects.Token.Parse($"eip155:1/{Contract} PLAY 6").Value],
        };
        var transaction = new Crypto.Ethereum.Eip1559Transaction
        {
            ChainId = 1,
            Nonce = 0,
            To = Crypto.Ethereum.EthereumAddress.Parse(Contract).Value,
            Value = 0,
            Data = Convert.FromHexString($"a9059cbb{Payee[2..].PadLeft(64, '0')}{1_500_000:x64}"),
            GasLimit = 60_000,
            MaxFeePerGas = 30_000_000_000,
            MaxPriorityFeePerGas = 1_000_000_000,
        };
        var account = Filled.Of<WalletAccountStatus>() with { Name = "<b>\u202Ehot", Key = Filled.Of<Hash256>(), Path = "m" };
        var request = RequestDocument.Of(
            new SignRequest
            {
                Id = Filled.Of<RequestId>(),
                Cluster = new ClusterId(1),
                Policy = isNamed ? policy.Hash() : default,
                Revocations = 1,
                Expires = DateTimeOffset.UnixEpoch.AddYears(60),
                Purpose = "invoice",
                Key = account.Key!.Value,
                Path = DerivationPath.Master,
                Subject = new SigningSubject.EthereumTransaction(transaction.EncodeUnsigned()),
            }
        );
        await using var relay = await TestRelay.StartAsync(fixture.Authorities);
        relay.Grid.Prepared =
        [
            Filled.Of<RequestStatus>() with
            {
                Request = request.Utf8,
                Document = null,
                State = "open",
                Approvers = [Admin, "vaultgrid://admin/9"],
                ApproverKeys = [policy.Admins[0].Key, default],
            },
            Filled.Of<KeyStatus>() with
            {
                PolicyDocument = policy.ToUtf8(),
            },
            Filled.Of<SharedKeyStatus>() with
            {
                PolicyDocument = policy.ToUtf8(),
            },
            account,
            new Page<PaymentStatus>([], null),
        ];

        var reading = JsonNode.Parse(await TextAsync(relay.Raw(), Reading))!;
        var facts = reading["facts"]!.AsArray().ToDictionary(line => (string)line!["label"]!, line => (string)line!["value"]!);
        Assert.StartsWith(headline, (string)reading["headline"]!, StringComparison.Ordinal);
        Assert.Equal(progress, (string?)reading["approvals"]?["text"]);
        Assert.Equal(["amount", "payee", "from", "account", "chain", "fee at most", "asked by"], facts.Keys);
        Assert.Matches($"^{Payee}, not .*; never paid before, says the grid$", facts["payee"]);
        Assert.Matches(@"^<b>\\u\{202E\}hot .*, says the grid$", facts["account"]);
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

using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>What <c>vaultgrid approver</c> signs, whatever the relay and other pages tell it. <c>ConsoleTests</c> has the pages.</summary>
public sealed class ApproverTests(LyingGrid grid, RunningApprover approver) : LyingGridTest(grid), IClassFixture<RunningApprover>
{
    [Fact]
    public async Task Approver_signs_only_the_hash_that_it_showed()
    {
        var real = await Real.FileInvoiceAsync();
        var harmless = RequestDocument.Of(real.Request with { Purpose = "only a test" });
        Relay.Change("GET /requests/*", status => status["request"] = Hex.Encode(harmless.Utf8.Span));
        Assert.Equal(harmless.Hash.ToString(), (string?)(await ReadAsync(real))["hash"]);
        BeHonest();

        foreach (var verb in new[] { "approve", "reject" })
        {
            Assert.Equal("request.conflict", await RefusalAsync(harmless, verb));
            Assert.Equal("state.conflict", await RefusalAsync(real, verb));
        }

        Assert.DoesNotContain(Relay.Seen, seen => seen.Call.Body.Contains("signature", StringComparison.Ordinal));
        await ReadAsync(real);
        Assert.Null(await RefusalAsync(real));
    }

    [Fact]
    public async Task Request_that_was_read_as_closed_is_not_approved()
    {
        var request = await Real.FileInvoiceAsync();
        Relay.Change("GET /requests/*", status => status["state"] = "done");
        await ReadAsync(request);
        BeHonest();

        Assert.Equal("state.conflict", await RefusalAsync(request));
    }

    [Theory]
    [InlineData("Authorization", "Bearer guessed", "caller.unauthenticated")]
    [InlineData("Origin", "https://other.example", "caller.refused")]
    [InlineData("Sec-Fetch-Site", "same-site", "caller.refused")]
    [InlineData("Host", "other.example", "caller.refused")]
    public async Task Approver_refuses_other_tokens_origins_and_host_names(string header, string value, string code)
    {
        var request = await Real.FileInvoiceAsync();
        await ReadAsync(request);

        Assert.Equal(code, await RefusalAsync(request, header: (header, value)));
        Assert.Equal("127.0.0.1", approver.Address.Host);
    }

    [Fact]
    public async Task Approver_neither_shows_nor_builds_on_a_forged_policy()
    {
        var request = await Real.FileInvoiceAsync();
        var key = $"keys/{request.Request.ExistingKey()}";
        Assert.DoesNotContain("your pins", (await ReadAsync(request))["warnings"]!.ToJsonString(), StringComparison.Ordinal);
        var lax = Real.DefaultPolicy(KeyId.Parse("treasury")) with { Quorum = 1 };
        Relay.Change("GET /clusters/1/keys/treasury", told =>
        {
            told["policy"] = lax.Hash().ToString();
            told["policyDocument"] = Hex.Encode(lax.ToUtf8());
        });

        Assert.Equal("grid.unverified", (string?)(await approver.CallAsync(key))["code"]);
        Assert.Equal("grid.unverified", (string?)(await approver.CallAsync($"{key}/add-payee", []))["code"]);
        Assert.Contains("your pins", (await ReadAsync(request))["warnings"]!.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Approver_releases_no_deposit_that_it_did_not_show()
    {
        var request = await Real.FileInvoiceAsync();
        await ReadAsync(request);

        var answer = await approver.CallAsync($"keys/{request.Request.ExistingKey()}/release", DecisionOn(request));

        Assert.Equal("state.conflict", (string?)answer["code"]);
    }

    [Fact]
    public async Task Freeze_that_the_relay_keeps_back_is_not_said_to_hold()
    {
        var key = (await Real.Client.GetKeyAsync(new ClusterId(1), KeyId.Parse("treasury"), Cancel)).Value.Key;
        KeepFreezesBack();

        var receipts = await approver.CallAsync($"keys/{key}/freeze", new JsonObject { ["reason"] = "a leak" });

        Assert.False((bool?)receipts["stopsSigning"]);
    }

    [Fact]
    public async Task Key_that_cannot_be_verified_takes_a_freeze_and_a_rejection_but_no_approval()
    {
        var request = await Real.FileInvoiceAsync();
        Relay.Change("GET /clusters/1/keys/treasury", told => told["policy"] = request.Hash.ToString());
        var freezes = KeepFreezesBack();
        await ReadAsync(request);

        var receipts = await approver.CallAsync($"keys/{request.Request.ExistingKey()}/freeze", new JsonObject { ["reason"] = "a leak" });

        Assert.False((bool?)receipts["stopsSigning"]);
        Assert.Single(freezes);
        Assert.Equal("state.conflict", await RefusalAsync(request));
        Assert.Null(await RefusalAsync(request, "reject"));
    }

    [Fact]
    public async Task Whoever_has_an_approver_has_one_approval()
    {
        var request = await Real.FileInvoiceAsync();
        await ReadAsync(request);

        await RefusalAsync(request);
        await RefusalAsync(request);

        Assert.Equal(1, (await Real.Client.GetRequestAsync(request.Request.Id, Cancel)).Value.Approvals);
        Assert.NotNull((await Real.Client.ExecuteAsync(request.Request.Id, Cancel)).Refusal);
    }

    [Fact]
    public Task Approver_does_not_start_without_pins() => User.FailAsync("unset VAULTGRID_PINS; vaultgrid approver", "that takes pins");

    [Fact]
    public async Task Approver_stops_when_its_hours_are_over()
    {
        const string Own = "--admin-cert \"$C/admin-1.pem\" --admin-key \"$C/admin-1.key\" --admin-passphrase-file \"$C/passphrase\"";

        var run = await User.RunAsync($"vaultgrid approver {Own} --port 0 --no-browser --hours 0 2>&1");

        Assert.Contains("hours are over", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Forms_remove_a_payee_change_a_price_and_freeze_one_client()
    {
        const string Payee = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";
        var rules = $"""
            token eip155:1/coin ETH 18
            price ETH 3000 USD {DateTime.UtcNow:yyyy-MM-dd}
            list book {Payee}
            list book 0x976EA74026E726554dB657fA54763abd0C3a0aa9
            permit transfer to book each 100 USD total 500 USD in 1d fee 0.01 ETH by local
            """;
        await File.WriteAllTextAsync(User.PathOf("rules.txt"), rules, Cancel);
        await User.EnactAsync($"vaultgrid key create forms --cluster 1 {GridUser.Admins} --permit \"$C/client.pem\" --rules rules.txt");
        var key = $"keys/{(await Real.Client.GetKeyAsync(new ClusterId(1), KeyId.Parse("forms"), Cancel)).Value.Key}";
        var limits = await approver.CallAsync($"{key}/limits");
        var freezes = KeepFreezesBack();

        var removal = await ChangesAsync("remove-payee", new() { ["address"] = Payee });
        var price = await ChangesAsync(
            "price",
            new()
            {
                ["symbol"] = "ETH",
                ["price"] = "2900.5",
                ["currency"] = "USD",
            }
        );
        var client = (string?)(await approver.CallAsync(key))["clients"]![0];
        await approver.CallAsync($"{key}/freeze", new() { ["reason"] = "a leak", ["client"] = client });

        Assert.Equal("500", (string?)limits["items"]![0]!["totals"]![0]!["total"]);
        Assert.Contains(Payee, removal, StringComparison.Ordinal);
        Assert.Contains("2900.5 USD", price, StringComparison.Ordinal);
        Assert.Equal("local", (string?)Assert.Single(freezes)["client"]);

        async Task<string> ChangesAsync(string form, JsonObject typed)
        {
            typed["reason"] = "routine";
            var filed = await approver.CallAsync($"{key}/{form}", typed);
            var reading = await approver.CallAsync($"requests/{filed["requestId"]}");
            Assert.True((bool?)reading["isApprovable"]);
            return reading["changes"]!.ToJsonString();
        }
    }

    private static JsonObject DecisionOn(RequestDocument request) => new() { ["hash"] = request.Hash.ToString(), ["reason"] = "a test" };

    private List<JsonNode> KeepFreezesBack()
    {
        List<JsonNode> kept = [];
        Relay.On("POST /clusters/1/freezes/*", call =>
        {
            kept.Add(call.Json);
            return Task.FromResult(RelayAnswer.Of(new JsonObject { ["items"] = new JsonArray() }));
        });
        return kept;
    }

    private Task<JsonNode> ReadAsync(RequestDocument request) => approver.CallAsync($"requests/{request.Request.Id}");

    private async Task<string?> RefusalAsync(RequestDocument request, string verb = "approve", (string, string)? header = null) =>
        (string?)(await approver.CallAsync($"requests/{request.Request.Id}/{verb}", DecisionOn(request), header))["code"];
}

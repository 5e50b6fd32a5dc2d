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
        Relay.Answer("POST /clusters/1/freezes/*", RelayAnswer.Of(new JsonObject { ["items"] = new JsonArray() }));

        var receipts = await approver.CallAsync($"keys/{key}/freeze", new JsonObject { ["reason"] = "a leak" });

        Assert.False((bool?)receipts["stopsSigning"]);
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

    private static JsonObject DecisionOn(RequestDocument request) => new() { ["hash"] = request.Hash.ToString(), ["reason"] = "a test" };

    private Task<JsonNode> ReadAsync(RequestDocument request) => approver.CallAsync($"requests/{request.Request.Id}");

    private async Task<string?> RefusalAsync(RequestDocument request, string verb = "approve", (string, string)? header = null) =>
        (string?)(await approver.CallAsync($"requests/{request.Request.Id}/{verb}", DecisionOn(request), header))["code"];
}

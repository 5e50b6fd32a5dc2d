using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A key's open changes, from the terminal and from the browser. <c>ConsoleTests</c> has the pages.</summary>
public sealed class ChangeQueueTests(LyingGrid grid, RunningApprover approver) : LyingGridTest(grid), IClassFixture<RunningApprover>
{
    private const string Acme = "0x8617E340B3D01FA5F11F306F4090FD50E238070D",
        Other = "0x976EA74026E726554dB657fA54763abd0C3a0aa9",
        Third = "0xde709f2102306220921060314715629080e2fb77",
        Fourth = "0x52908400098527886E0F7030069857D2E4169EE7";

    [Fact]
    public async Task Terminal_and_browser_ask_for_the_same_policy_with_the_same_warnings()
    {
        var key = await CreateAsync("both-ways");
        await File.WriteAllTextAsync(User.PathOf("payees.csv"), $"name;address\nThird One;{Third}\n", Cancel);
        await approver.CallAsync($"{key}/freeze", new() { ["reason"] = "a leak" });
        Relay.Change("GET /clusters/1/freezes/*", told => told["items"]![0]!["reason"] = "invented");
        (string Command, string Form, JsonObject Typed, string Title)[] actions =
        [
            (
                $"payee add both-ways {Third} --name third",
                "add-payee",
                new() { ["address"] = Third, ["name"] = "third" },
                "Add the payee third"
            ),
            (
                "payee add both-ways --file payees.csv",
                "add-payees",
                new() { ["file"] = Hex.Encode(Encoding.UTF8.GetBytes($"name,address\nthird-one,{Third}")) },
                "Add the payee third-one"
            ),
            ($"payee remove both-ways {Acme}", "remove-payee", new() { ["address"] = Acme }, $"Remove the payee {Acme}"),
            ("price both-ways ETH 2900.5 USD", "price", Price("2900.5"), "Set the price of ETH to 2900.50 USD"),
            ("unfreeze both-ways", "lift", [], "Lift a freeze"),
        ];

        foreach (var (command, form, typed, title) in actions)
        {
            var fromTerminal = await User.JsonAsync($"vaultgrid key {command}");
            var policy = await RejectAsync(fromTerminal);
            var fromBrowser = await AskAsync(key, form, typed);

            Assert.StartsWith(title, (string?)(await ReadAsync(fromBrowser))["headline"], StringComparison.Ordinal);
            Assert.Equal(policy, await RejectAsync(fromBrowser));
            Assert.Equal(fromTerminal["warnings"]!.ToJsonString(), fromBrowser["warnings"]!.ToJsonString());
            Assert.Equal(form == "lift", fromBrowser["warnings"]!.ToJsonString().Contains("only the grid", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task Removal_waits_for_no_price_and_the_price_that_it_overtakes_is_asked_again()
    {
        var key = await CreateAsync("urgent");
        var price = await AskAsync(key, "price", Price("3100"));
        var removal = await AskAsync(key, "remove-payee", new() { ["address"] = Acme });

        await ApproveAsync(removal);
        await UntilAsync(key, "done", "overtaken");
        Assert.Equal("policy.superseded", (await StatusAsync(price)).Refusal?.Code);
        Assert.Contains((await Real.Client.Events.ListAsync(new() { Types = ["request.failed"] }, Cancel)).Value.Items, news =>
            news.Data.Request?.RequestId == IdOf(price)
        );

        await ApproveAsync(await User.JsonAsync($"vaultgrid key changes urgent --again {IdOf(price)}"));
        await UntilAsync(key, "done", "done", "overtaken");
        Assert.DoesNotContain((await approver.CallAsync($"{key}/changes")).AsArray(), change => (bool)change!["isLost"]!);
    }

    [Fact]
    public async Task Approving_one_change_enacts_no_other_and_an_early_execution_ends_none()
    {
        var key = await CreateAsync("patient");
        var price = await AskAsync(key, "price", Price("3100"));
        var payee = await AskAsync(key, "add-payee", new() { ["address"] = Third });

        await ApproveAsync(payee);
        await UntilAsync(key, "waiting", "open");
        Assert.Equal(RefusalCode.PolicyWaiting, (await Real.Client.ExecuteAsync(IdOf(payee), Cancel)).Refusal?.Code);
        Assert.Equal(1, (int?)(await approver.CallAsync(key))["policyNumber"]);

        await ApproveAsync(price);
        await UntilAsync(key, "done", "done");
    }

    [Fact]
    public async Task One_answer_goes_to_no_request_that_does_more_than_the_one_shown()
    {
        var key = await CreateAsync("twins");
        var price = await AskAsync(key, "price", Price("3100"));
        var removal = await AskAsync(key, "remove-payee", new() { ["address"] = Acme });
        var twin = (await Real.Client.GetRequestAsync(RequestId.Parse((string)removal["alternatives"]![0]!), Cancel)).Value;

        // It has the twin's purpose, expiry and place, and also lowers the quorum.
        var lax = KeyPolicy.Parse(twin.Document!.Value.Span).Value with { Quorum = 1 };
        var honest = (ChangePolicyRequest)RequestDocument.Parse(twin.Request!.Value.Span).Value.Request;
        var forged = RequestDocument.Of(honest with { Id = RequestId.Parse($"{Guid.NewGuid()}"), NextPolicy = lax.Hash() });
        Assert.Null((await Real.Client.SubmitAsync(new RequestSubmission(forged.Utf8, lax.ToUtf8()), Cancel)).Refusal);

        Assert.Equal([$"{twin.Hash}"], (await ReadAsync(removal))["alternatives"]!.AsArray().Select(other => (string?)other!["hash"]));
        var answer = await approver.CallAsync($"requests/{forged.Request.Id}/approve", new() { ["hash"] = $"{forged.Hash}" });
        Assert.Equal("state.conflict", (string?)answer["code"]);
        Assert.Empty((await ReadAsync(price))["alternatives"]!.AsArray());
    }

    [Fact]
    public async Task Lift_waits_for_an_earlier_removal_and_a_removal_for_no_lift()
    {
        var key = await CreateAsync("thawed");
        await approver.CallAsync($"{key}/freeze", new() { ["reason"] = "a leak" });
        var removal = await AskAsync(key, "remove-payee", new() { ["address"] = Acme });
        var lift = await AskAsync(key, "lift", []);
        var later = await AskAsync(key, "remove-payee", new() { ["address"] = Fourth });

        Assert.Equal($"{IdOf(removal)}", (string?)later["follows"]);
        await ApproveAsync(lift);
        await UntilAsync(key, "waiting", "waiting", "open");
        await ApproveAsync(removal);
        await UntilAsync(key, "open", "done", "done");
    }

    [Fact]
    public async Task Removal_takes_its_payee_out_of_a_list_that_an_open_change_adds_it_to()
    {
        var key = await CreateAsync("listed");
        var addition = await AskAsync(key, "add-payee", new() { ["address"] = Acme, ["list"] = "vip" });
        var removal = await AskAsync(key, "remove-payee", new() { ["address"] = Acme });

        await ApproveAsync(Assert.Single((await ReadAsync(removal))["alternatives"]!.AsArray())!);
        await ApproveAsync(addition);

        await UntilAsync(key, "done", "done");
        Assert.DoesNotContain(Acme, (await approver.CallAsync(key))["payees"]!.ToJsonString(), StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Rejection_in_the_terminal_takes_back_the_approvals_of_all_places()
    {
        var key = await CreateAsync("regret");
        await AskAsync(key, "price", Price("3100"));
        var removal = await AskAsync(key, "remove-payee", new() { ["address"] = Acme });
        var twin = (await ReadAsync(removal))["alternatives"]![0]!;
        await approver.CallAsync($"requests/{IdOf(twin)}/approve", new() { ["hash"] = (string?)twin["hash"] });

        await User.RunAsync($"vaultgrid reject {IdOf(removal)} --reason 'the wrong payee' --yes {As(1)}");

        Assert.Equal("request.rejected", (await StatusAsync(twin)).Refusal?.Code);
    }

    [Fact]
    public async Task Overtaken_price_is_not_offered_again_once_there_is_a_newer_one()
    {
        var key = await CreateAsync("stale");
        await AskAsync(key, "price", Price("3100"));
        await ApproveAsync(await AskAsync(key, "remove-payee", new() { ["address"] = Acme }));
        await UntilAsync(key, "done", "overtaken");
        Assert.True((bool?)(await approver.CallAsync($"{key}/changes"))[1]!["isLost"]);

        await AskAsync(key, "price", Price("9000"));

        Assert.False((bool?)(await approver.CallAsync($"{key}/changes"))[2]!["isLost"]);
    }

    [Fact]
    public async Task Terminal_lists_a_lift_once_and_shows_what_will_leave_and_pages_follow_the_place_that_took_effect()
    {
        var key = await CreateAsync("shown");
        await approver.CallAsync($"{key}/freeze", new() { ["reason"] = "a leak" });
        var theft = await Real.FileInvoiceAsync("shown");
        await AskAsync(key, "price", Price("3100"));
        var lift = await AskAsync(key, "lift", []);
        var twin = (await ReadAsync(lift))["alternatives"]![0]!;

        var inbox = (await User.RunAsync($"vaultgrid approve {As(2)}")).Output;
        var hashes = $"--hash {lift["hash"]} --hash {twin["hash"]}";
        var shown = (await User.RunAsync($"vaultgrid approve {IdOf(lift)} --yes {hashes} {As(2)}")).Error;

        Assert.Equal([IdOf(lift)], new[] { IdOf(lift), IdOf(twin) }.Where(id => inbox.Contains($"{id}", StringComparison.Ordinal)));
        Assert.Matches($"(?s)frozen: .*a leak.*{theft.Request.Id}", shown);
        Assert.Equal(1, (await StatusAsync(twin)).Approvals);
        await approver.CallAsync($"requests/{IdOf(lift)}/approve", new() { ["hash"] = (string?)lift["hash"] });
        await UntilAsync(key, "done", "overtaken");
        await Wait.UntilAsync("the other place has ended", async () => (await StatusAsync(twin)).State == "refused");
        Assert.Equal($"{IdOf(lift)}", (string?)(await ReadAsync(twin))["leading"]);
    }

    [Fact]
    public async Task Last_address_of_a_list_goes_as_soon_as_another_is_there()
    {
        var key = await CreateAsync("lonely");
        var addition = await AskAsync(key, "add-payee", new() { ["address"] = Third, ["list"] = "vip" });
        await AskAsync(key, "price", Price("3100"));

        var removal = await AskAsync(key, "remove-payee", new() { ["address"] = Other });

        Assert.Equal($"{IdOf(addition)}", (string?)removal["follows"]);
        Assert.Single(removal["alternatives"]!.AsArray());
        Assert.Null((string?)(await AskAsync(key, "remove-payee", new() { ["address"] = Acme }))["follows"]);
    }

    [Fact]
    public async Task Approval_of_a_lift_goes_to_no_place_before_a_removal_and_a_lift_is_asked_for_once()
    {
        var key = await CreateAsync("sneaked");
        await approver.CallAsync($"{key}/freeze", new() { ["reason"] = "a leak" });
        await User.RunAsync("vaultgrid key unfreeze sneaked --out first.json");
        await AskAsync(key, "remove-payee", new() { ["address"] = Acme });
        var lift = await AskAsync(key, "lift", []);
        var (shown, first) = (
            RequestDocument.Parse((await StatusAsync(lift)).Request!.Value.Span).Value.Request,
            RequestFile.Read(User.PathOf("first.json"))
        );
        var sneaked = RequestDocument.Of(first.Request.Request with { Purpose = shown.Purpose, Expires = shown.Expires });

        Assert.Equal("state.conflict", (string?)(await AskAsync(key, "lift", []))["code"]);
        Assert.Null((await Real.Client.SubmitAsync(new RequestSubmission(sneaked.Utf8, first.Document), Cancel)).Refusal);
        Assert.Empty((await ReadAsync(lift))["alternatives"]!.AsArray());
    }

    [Fact]
    public async Task Move_between_lists_keeps_its_order()
    {
        var key = await CreateAsync("moved");
        var addition = await AskAsync(key, "add-payee", new() { ["address"] = Acme, ["list"] = "vip" });

        var removal = await User.JsonAsync($"vaultgrid key payee remove moved {Acme} --list book");

        Assert.Equal($"{IdOf(addition)}", (string?)removal["follows"]);
        Assert.Equal($"Remove the payee {Acme} from the list book", ((string)(await ReadAsync(removal))["headline"]!).Split(" for ")[0]);
    }

    private static string As(int admin) =>
        $"--admin-cert \"$C/admin-{admin}.pem\" --admin-key \"$C/admin-{admin}.key\" --admin-passphrase-file \"$C/passphrase\"";

    private static JsonObject Price(string dollars) =>
        new()
        {
            ["symbol"] = "ETH",
            ["price"] = dollars,
            ["currency"] = "USD",
        };

    private static RequestId IdOf(JsonNode filed) => RequestId.Parse((string)filed["requestId"]!);

    private async Task<string> CreateAsync(string name)
    {
        var rules = $"""
            token eip155:1/coin ETH 18
            price ETH 3000 USD {DateTime.UtcNow:yyyy-MM-dd}
            list book {Acme}
            list book {Fourth}
            list book {Other}
            list vip {Other}
            permit transfer to vip each 5000 USD fee 0.01 ETH
            permit transfer to book each 100 USD fee 0.01 ETH
            """;
        await File.WriteAllTextAsync(User.PathOf("rules.txt"), rules, Cancel);
        await User.EnactAsync($"vaultgrid key create {name} --cluster 1 {GridUser.Admins} --rules rules.txt");
        return $"keys/{(await Real.Client.GetKeyAsync(new ClusterId(1), KeyId.Parse(name), Cancel)).Value.Key}";
    }

    private Task<JsonNode> AskAsync(string key, string form, JsonObject typed)
    {
        typed["reason"] = "routine";
        return approver.CallAsync($"{key}/{form}", typed);
    }

    private Task<JsonNode> ReadAsync(JsonNode filed) => approver.CallAsync($"requests/{IdOf(filed)}");

    private async Task<RequestStatus> StatusAsync(JsonNode filed) => (await Real.Client.GetRequestAsync(IdOf(filed), Cancel)).Value;

    private async Task ApproveAsync(JsonNode filed)
    {
        await ReadAsync(filed);
        Assert.Null(
            (string?)(await approver.CallAsync($"requests/{IdOf(filed)}/approve", new() { ["hash"] = (string?)filed["hash"] }))["code"]
        );
        await User.RunAsync($"vaultgrid approve {IdOf(filed)} --yes --hash {filed["hash"]} {As(2)}");
    }

    /// <summary>Answers the policy that it asked for.</summary>
    private async Task<string> RejectAsync(JsonNode filed)
    {
        await ReadAsync(filed);
        var rejected = await approver.CallAsync(
            $"requests/{IdOf(filed)}/reject",
            new() { ["hash"] = (string?)filed["hash"], ["reason"] = "no" }
        );
        Assert.Equal("refused", (string?)rejected["state"]);
        return Encoding.UTF8.GetString((await StatusAsync(filed)).Document!.Value.Span);
    }

    private Task UntilAsync(string key, params string[] states) =>
        Wait.WhileFaultyAsync($"the changes are {string.Join(", ", states)}", async () =>
        {
            var told = await approver.CallAsync($"{key}/changes");
            Assert.True(told is JsonArray, told.ToJsonString());
            return told.AsArray().Select(change => (string?)change!["state"]).SequenceEqual(states) ? null : told;
        });
}

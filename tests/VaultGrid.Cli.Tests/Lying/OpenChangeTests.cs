using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A key's open changes, from the terminal and from the browser. <c>ConsoleTests</c> has the pages.</summary>
public sealed class OpenChangeTests(LyingGrid grid, RunningApprover approver) : LyingGridTest(grid), IClassFixture<RunningApprover>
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
    public async Task Change_that_another_overtakes_is_filed_again_without_its_approvals()
    {
        var key = await CreateAsync("side-by-side");
        var price = await AskAsync(key, "price", Price("3100"));
        var payee = await AskAsync(key, "add-payee", new() { ["address"] = Third });
        await ApproveAsync(price, 2);

        await ApproveAsync(payee, 1, 2);
        await UntilAsync(key, "open", "done", "overtaken");

        var again = (await StatusAsync(price)).RefiledAs!.Value;
        Assert.Equal(0, (await Real.Client.GetRequestAsync(again, Cancel)).Value.Approvals);
        Assert.Contains((await Real.Client.Events.ListAsync(new() { Types = ["request.failed"] }, Cancel)).Value.Items, news =>
            news.Data.Request?.RequestId == IdOf(price) && news.Data.Request.RefiledAs == again
        );
        Assert.DoesNotContain((await approver.CallAsync($"{key}/changes")).AsArray(), change => (bool)change!["isLost"]!);
        await ApproveAsync(await NewestAsync(price), 1, 2);
        await UntilAsync(key, "done", "done", "overtaken");
        var policy = (await approver.CallAsync(key)).ToJsonString();
        Assert.Matches($"(?i){Third}.*3100", policy);
    }

    [Fact]
    public async Task Price_is_not_filed_again_over_a_later_one()
    {
        var key = await CreateAsync("corrected");
        await User.RunAsync("vaultgrid key price corrected ETH 31000 USD --expires 1h");

        await ApproveAsync(await AskAsync(key, "price", Price("3100")), 1, 2);

        await UntilAsync(key, "done", "overtaken");
    }

    [Fact]
    public async Task Nothing_is_filed_or_approved_on_top_of_a_policy_that_is_not_in_force()
    {
        var key = await CreateAsync("grounded");
        await User.RunAsync("vaultgrid key policy grounded --quorum 1 --keep-requests --purpose tidy --out loose.json");
        var loose = RequestFile.Read(User.PathOf("loose.json"));
        var basis = KeyPolicy.Parse(loose.Document).Value;
        var next = RoutineChanges.AddPayee(basis, Third, null, null).Value;
        var queued = RequestDocument.Of(
            (ChangePolicyRequest)loose.Request.Request with
            {
                Id = RequestId.Parse($"{Guid.NewGuid()}"),
                Policy = basis.Hash(),
                Replaces = basis.Hash(),
                NextPolicy = next.Hash(),
            }
        );
        await File.WriteAllBytesAsync(User.PathOf("queued.json"), queued.Utf8, Cancel);
        await File.WriteAllBytesAsync(User.PathOf("queued.document.json"), next.ToUtf8(), Cancel);
        await User.RunAsync("vaultgrid request submit loose.json");

        Assert.Equal(
            RefusalCode.StateStale,
            (await Real.Client.SubmitAsync(new RequestSubmission(queued.Utf8, next.ToUtf8()), Cancel)).Refusal?.Code
        );
        var refused = await User.TryAsync($"vaultgrid approve queued.json --yes --submit --out queued.1 {As(1)}");
        Assert.Contains("can't be approved", refused.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(User.PathOf("queued.1")));

        // Nor on top of one that was replaced.
        await User.RunAsync($"vaultgrid approve loose.json --yes --out loose.1 {As(1)}");
        await ApproveAsync(await AskAsync(key, "price", Price("3100")), 1, 2);
        await UntilAsync(key, "done", "overtaken");
        Assert.Contains(
            "policy.superseded",
            (await User.TryAsync("vaultgrid request submit loose.json --approval loose.1 --json")).Output,
            StringComparison.Ordinal
        );
    }

    [Theory, InlineData("copied"), InlineData("shared")]
    public async Task Removal_acts_with_its_quorum_whichever_change_comes_between(string custody)
    {
        var name = $"robbed-{custody}";
        var key = await CreateAsync(
            name,
            custody == "shared"
                ? "--custody shared --holders 1/1,1/2,1/3 --algorithm ethereum-transaction --allow-path m/44/60/0/0/0"
                : "--cluster 1"
        );
        var mistake = await AskAsync(key, "remove-payee", new() { ["address"] = Fourth });
        var removal = await AskAsync(key, "remove-payee", new() { ["address"] = Acme });
        await ApproveAsync(removal, 1);
        await ApproveAsync(mistake, 1);
        await ApproveAsync(await AskAsync(key, "price", Price("3100")), 1, 2);
        await Wait.UntilAsync("the removal is filed again", async () => (await StatusAsync(removal)).RefiledAs is not null);
        Assert.Null(await PayAsync(name, Acme));

        await ApproveAsync(await NewestAsync(removal), 2);

        Assert.Contains("removed the payee", await PayAsync(name, Acme), StringComparison.Ordinal);
        Assert.Null(await PayAsync(name, Fourth));
        Assert.Equal(Acme, (string?)(await User.JsonAsync($"vaultgrid key show {name}"))["removedPayees"]![0]);
        await RejectAsync(await NewestAsync(mistake));
        await User.EnactAsync($"vaultgrid key policy {name} --admin-name 1=Ada");
        Assert.Contains("removed the payee", await PayAsync(name, Acme), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Approvals_that_were_on_their_way_remove_a_payee_who_has_become_the_last_of_a_list()
    {
        var key = await CreateAsync("late");
        await ApproveAsync(await AskAsync(key, "add-payee", new() { ["address"] = Acme, ["list"] = "vip" }), 1, 2);
        await UntilAsync(key, "done");
        var signed = await User.ApprovedAsync($"vaultgrid key payee remove late {Acme}");
        await ApproveAsync(await AskAsync(key, "remove-payee", new() { ["address"] = Other }), 1, 2);
        await UntilAsync(key, "done", "done");

        await User.RunAsync($"vaultgrid request submit {signed}");

        Assert.Contains("removed the payee", await PayAsync("late", Acme), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Last_addresses_of_lists_are_refused_at_once_whether_asked_for_by_file_or_side_by_side()
    {
        var key = await CreateAsync("alone");
        var filed = await User.JsonAsync($"vaultgrid key payee remove alone {Other}");
        Assert.StartsWith($"Stop paying {Other}", (string?)(await ReadAsync(filed))["headline"], StringComparison.Ordinal);
        var price = await AskAsync(key, "price", Price("3100"));
        await User.FailAsync($"vaultgrid key changes alone --combine {IdOf(filed)},{IdOf(price)}", "approve it singly");
        await RejectAsync(price);
        await RejectAsync(filed);

        await User.EnactAsync($"vaultgrid key payee remove alone {Other}");
        Assert.Contains("removed the payee", await PayAsync("alone", Other), StringComparison.Ordinal);

        // Both ask for the same next policy.
        await File.AppendAllTextAsync(
            User.PathOf("rules.txt"),
            $"\nlist one {Acme}\nlist two {Fourth}\npermit transfer to one fee 0.01 ETH\npermit transfer to two fee 0.01 ETH",
            Cancel
        );
        await User.EnactAsync("vaultgrid key policy alone --rules rules.txt");
        var first = await AskAsync(key, "remove-payee", new() { ["address"] = Acme });
        var second = await AskAsync(key, "remove-payee", new() { ["address"] = Fourth });
        await ApproveAsync(first, 1, 2);
        await Wait.UntilAsync("the second is filed again", async () => (await StatusAsync(second)).RefiledAs is not null);
        second = await NewestAsync(second);
        await ApproveAsync(second, 1, 2);
        await Wait.UntilAsync("the second is done", async () => (await StatusAsync(second)).State == "done");
        Assert.Equal(3, (await User.JsonAsync("vaultgrid key show alone"))["removedPayees"]!.AsArray().Count);
    }

    [Fact]
    public async Task Removal_among_combined_changes_acts_with_its_quorum_and_cannot_be_withdrawn_then()
    {
        var key = await CreateAsync("bundled");
        var removal = await User.JsonAsync($"vaultgrid key payee remove bundled {Acme}");
        var payee = await User.JsonAsync($"vaultgrid key payee add bundled {Third}");
        var both = await User.JsonAsync($"vaultgrid key changes bundled --combine {IdOf(removal)},{IdOf(payee)}");
        var withdrawn = await User.RunAsync($"vaultgrid key changes bundled --withdraw {IdOf(payee)}");
        Assert.Contains($"request {IdOf(both)} has this change too", withdrawn.Error, StringComparison.Ordinal);
        await ApproveAsync(both, 1);
        await ApproveAsync(await AskAsync(key, "price", Price("3100")), 1, 2);
        await Wait.UntilAsync("both are filed again", async () => (await StatusAsync(both)).RefiledAs is not null);
        var again = await NewestAsync(both);
        var outdated = await User.TryAsync($"vaultgrid approve {IdOf(both)} --yes --hash {both["hash"]} {As(2)}");
        Assert.Contains($"vaultgrid approve {IdOf(again)}", outdated.Error, StringComparison.Ordinal);
        Assert.Equal(1, outdated.ExitCode);
        await Wait.UntilAsync("the part is filed again", async () => (await StatusAsync(removal)).RefiledAs is not null);
        var part = await NewestAsync(removal);

        var approved = await User.RunAsync($"vaultgrid approve {IdOf(part)} --yes --hash {part["hash"]} {As(2)}");

        Assert.Contains($"{Acme} is not paid since", approved.Output, StringComparison.Ordinal);
        Assert.Contains("removed the payee", await PayAsync("bundled", Acme), StringComparison.Ordinal);
        await User.FailAsync($"vaultgrid key changes bundled --withdraw {IdOf(again)}", "the quorum has removed");
    }

    [Fact]
    public async Task Lift_is_not_approved_in_a_round_from_the_future_nor_unseen()
    {
        var key = await CreateAsync("foreseen");
        await approver.CallAsync($"{key}/freeze", new() { ["reason"] = "a leak" });
        var honest = await User.JsonAsync("vaultgrid key unfreeze foreseen");
        var nextYear = DateTimeOffset.UtcNow.AddYears(1).ToUnixTimeSeconds();
        Relay.Change("GET /clusters/1/freezes/*", told =>
        {
            var freeze = told["items"]![0]!;
            freeze["signedRound"] = freeze["round"]!.DeepClone();
            freeze["round"] = nextYear;
        });
        var kept = await User.JsonAsync("vaultgrid key unfreeze foreseen");

        await User.FailAsync($"vaultgrid approve {IdOf(kept)} --yes --hash {kept["hash"]} {As(2)}", "frozen the key once more");
        Relay.Change("GET /clusters/1/freezes/*", told => told["items"] = 7);
        await User.FailAsync($"vaultgrid approve {IdOf(honest)} --yes --hash {honest["hash"]} {As(2)}", "can't be approved");
    }

    [Fact]
    public async Task Removed_payee_comes_back_by_no_change_that_was_open_but_by_a_new_one()
    {
        var key = await CreateAsync("listed");
        var addition = await AskAsync(key, "add-payee", new() { ["address"] = Acme, ["list"] = "vip" });

        await ApproveAsync(await AskAsync(key, "remove-payee", new() { ["address"] = Acme }), 1, 2);
        await UntilAsync(key, "done", "overtaken");

        Assert.Contains("would bring back the removed payee", (await StatusAsync(addition)).Refusal!.Detail, StringComparison.Ordinal);
        await ApproveAsync(await User.JsonAsync($"vaultgrid key changes listed --again {IdOf(addition)}"), 1, 2);
        await UntilAsync(key, "done", "done", "overtaken");
        Assert.Null(await PayAsync("listed", Acme));
    }

    [Fact]
    public async Task Request_that_removes_another_payee_at_once_than_it_shows_is_not_approved()
    {
        var key = await CreateAsync("sneaked");
        var honest = await StatusAsync(await AskAsync(key, "remove-payee", new() { ["address"] = Acme }));
        var request = (ChangePolicyRequest)RequestDocument.Parse(honest.Request!.Value.Span).Value.Request;
        var forged = RequestDocument.Of(
            request with
            {
                Id = RequestId.Parse($"{Guid.NewGuid()}"),
                Removes = [request.Removes[0] with { Payee = Fourth }],
            }
        );
        Assert.Null((await Real.Client.SubmitAsync(new RequestSubmission(forged.Utf8, honest.Document), Cancel)).Refusal);

        Assert.False((bool?)(await approver.CallAsync($"requests/{forged.Request.Id}"))["isApprovable"]);
    }

    [Fact]
    public async Task Several_changes_are_approved_as_one_request_that_shows_them_all()
    {
        var key = await CreateAsync("joined");
        var price = await AskAsync(key, "price", Price("3100"));
        var payee = await AskAsync(key, "add-payee", new() { ["address"] = Third });

        var both = await User.JsonAsync($"vaultgrid key changes joined --combine {IdOf(price)},{IdOf(payee)}");

        Assert.Matches($"(?i)(?=.*{Third})(?=.*3100)", (await ReadAsync(both))["changes"]!.ToJsonString());
        await ApproveAsync(both, 1, 2);
        await UntilAsync(key, "done", "overtaken", "overtaken");
        Assert.DoesNotContain((await approver.CallAsync($"{key}/changes")).AsArray(), change => (bool)change!["isLost"]!);
    }

    [Fact]
    public async Task File_that_is_written_after_another_has_both_changes()
    {
        var key = await CreateAsync("filed");
        await User.RunAsync($"vaultgrid key payee add filed {Third} --out first.json");

        await User.EnactAsync("vaultgrid key price filed ETH 3100 USD --after first.json");

        Assert.Matches($"(?i)\"policyNumber\":2,(?=.*{Third})(?=.*3100)", $"{(await approver.CallAsync(key)).ToJsonString()[..^1]},");
    }

    [Fact]
    public async Task Only_its_asker_withdraws_a_change()
    {
        var key = await CreateAsync("regret");
        var ofAdmin = await AskAsync(key, "price", Price("3100"));
        var ofClient = await User.JsonAsync($"vaultgrid key payee add regret {Third}");

        Assert.Equal("caller.refused", (string?)(await approver.CallAsync($"{key}/changes/{IdOf(ofClient)}/withdraw", []))["code"]);
        Assert.Equal("refused", (string?)(await approver.CallAsync($"{key}/changes/{IdOf(ofAdmin)}/withdraw", []))["state"]);
        Relay.Change("GET /requests", listed => listed["items"] = 7);
        var withdrawn = await User.RunAsync($"vaultgrid key changes regret --withdraw {IdOf(ofClient)}");

        Assert.Contains("not known whether another open request", withdrawn.Error, StringComparison.Ordinal);
        Assert.Empty(Relay.EndLies());
        await UntilAsync(key, "withdrawn", "withdrawn");
    }

    [Fact]
    public async Task Rejected_lift_bars_no_other_and_a_new_freeze_ends_those_that_are_open()
    {
        var key = await CreateAsync("thawed", admins: $"{GridUser.Admins} --admin \"$C/admin-3.pem\"");
        await approver.CallAsync($"{key}/freeze", new() { ["reason"] = "a leak" });
        var theft = await Real.FileInvoiceAsync("thawed");
        var early = await AskAsync(key, "lift", []);
        var removal = await AskAsync(key, "remove-payee", new() { ["address"] = Acme });
        await User.FailAsync($"vaultgrid key changes thawed --combine {IdOf(early)},{IdOf(removal)}", "approve it singly");
        await approver.CallAsync($"{key}/changes/{IdOf(removal)}/withdraw", []);
        await User.RunAsync($"vaultgrid reject {IdOf(early)} --reason 'not yet' --yes {As(1)}");

        var lift = await AskAsync(key, "lift", []);
        var shown = (await User.RunAsync($"vaultgrid approve {IdOf(lift)} --yes --hash {lift["hash"]} {As(2)}")).Error;
        Assert.Matches($"(?s)frozen: .*a leak.*{theft.Request.Id}", shown);
        await User.RunAsync($"vaultgrid key freeze thawed --reason 'another leak' {As(3)}");

        Assert.False((bool?)(await ReadAsync(lift))["isApprovable"]);
        Assert.DoesNotContain($"{IdOf(lift)}", (await User.RunAsync($"vaultgrid approve {As(3)}")).Output, StringComparison.Ordinal);
        await ApproveAsync(await AskAsync(key, "lift", []), 1, 2);
        await UntilAsync(key, "done", "overtaken", "withdrawn", "overtaken");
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

    private async Task<string> CreateAsync(string name, string holders = "--cluster 1", string? admins = null)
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
        await User.EnactAsync($"vaultgrid key create {name} {holders} {admins ?? GridUser.Admins} --rules rules.txt");
        return $"keys/{(await User.JsonAsync($"vaultgrid key show {name}"))["key"]}";
    }

    /// <summary>Why a small payment that the quorum approves is not signed; null if it is.</summary>
    private async Task<string?> PayAsync(string name, string payee)
    {
        var transaction =
            $$"""{"chainId":1,"nonce":0,"to":"{{payee}}","value":"1","gas":21000,"maxFeePerGas":9,"maxPriorityFeePerGas":1}""";
        await File.WriteAllTextAsync(User.PathOf("payment.json"), transaction, Cancel);
        var file = $"pay-{Guid.NewGuid()}.json";
        var path = name.EndsWith("shared", StringComparison.Ordinal) ? "m/44/60/0/0/0" : "m/44'/60'/0'/0/0";
        await User.RunAsync(
            $"vaultgrid request new sign-ethereum --cluster 1 --key {name} --path \"{path}\" --transaction payment.json --purpose test --out {file}"
        );
        await User.RunAsync($"vaultgrid approve {file} --yes --out {file}.1 {As(1)}");
        await User.RunAsync($"vaultgrid approve {file} --yes --out {file}.2 {As(2)}");
        var signed = await User.TryAsync($"vaultgrid request execute {file} --approval {file}.1 --approval {file}.2");
        return signed.ExitCode == 0 ? null : signed.Error;
    }

    private async Task<JsonNode> NewestAsync(JsonNode filed)
    {
        var status = await StatusAsync(filed);
        return status.RefiledAs is { } again
            ? await NewestAsync(new JsonObject { ["requestId"] = $"{again}" })
            : new JsonObject { ["requestId"] = $"{status.RequestId}", ["hash"] = $"{status.Hash}" };
    }

    private Task<JsonNode> AskAsync(string key, string form, JsonObject typed)
    {
        typed["reason"] = "routine";
        return approver.CallAsync($"{key}/{form}", typed);
    }

    private Task<JsonNode> ReadAsync(JsonNode filed) => approver.CallAsync($"requests/{IdOf(filed)}");

    private async Task<RequestStatus> StatusAsync(JsonNode filed) => (await Real.Client.GetRequestAsync(IdOf(filed), Cancel)).Value;

    /// <summary>The first administrator approves in the browser, and the others in the terminal.</summary>
    private async Task ApproveAsync(JsonNode filed, params int[] admins)
    {
        if (admins.Contains(1))
        {
            await ReadAsync(filed);
            var answer = await approver.CallAsync($"requests/{IdOf(filed)}/approve", new() { ["hash"] = (string?)filed["hash"] });
            Assert.Null((string?)answer["code"]);
        }

        foreach (var admin in admins.Except([1]))
            await User.RunAsync($"vaultgrid approve {IdOf(filed)} --yes --hash {filed["hash"]} {As(admin)}");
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

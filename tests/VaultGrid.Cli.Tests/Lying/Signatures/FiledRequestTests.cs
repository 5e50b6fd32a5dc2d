using VaultGrid.Crypto;

namespace VaultGrid.Cli.Tests.Lying.Signatures;

/// <summary>An id binds no bytes: under it the relay can show a request of its own, with a signature that fits.</summary>
public sealed class FiledRequestTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Account = "m/44'/60'/0'";

    private SigningDesk Desk => field ??= new(User, Real);

    [Fact]
    public async Task Request_that_the_relay_wrote_is_refused_under_the_approved_hash()
    {
        var (asked, strangers) = await Desk.WithStrangersAsync("treasury", Account);
        string[] commands = [$"vaultgrid request status {asked.Request.Id}", $"vaultgrid request execute {asked.Request.Id}"];
        foreach (var command in commands)
            Assert.Empty((await User.RunAsync($"{command} --hash {asked.Hash}")).Error);
        Relay.Answer("* /requests/*", RelayAnswer.Of(AnswerSwaps.Forged(strangers, strangers.Request with { Id = asked.Request.Id })));

        foreach (var command in commands)
        {
            Assert.Empty((await User.FailAsync($"{command} --hash {asked.Hash}", "another request")).Output);
            Assert.Matches("warning: not verified: what was asked: .*--hash", (await User.RunAsync(command)).Error);
        }
    }

    [Fact]
    public async Task Execution_is_compared_with_the_hash_before_and_after()
    {
        var (asked, strangers) = await Desk.WithStrangersAsync("treasury", Account);
        var execute = $"vaultgrid request execute {asked.Request.Id} --hash";
        Relay.Forget();

        await User.FailAsync($"{execute} {strangers.Hash}", "another request");
        await User.FailAsync($"vaultgrid request execute {asked.Approved} --hash {strangers.Hash}", "--hash");
        Assert.DoesNotContain(Relay.Seen, seen => seen.Call.Method == "POST");

        Relay.Answer("POST /requests/*", RelayAnswer.Of(AnswerSwaps.Forged(strangers, strangers.Request with { Id = asked.Request.Id })));
        await User.FailAsync($"{execute} {asked.Hash}", "another request");
    }

    [Fact]
    public async Task Execution_by_id_refuses_a_path_that_would_excuse_any_signer()
    {
        var (asked, strangers) = await Desk.WithStrangersAsync("treasury", Account);
        var path = DerivationPath.Parse("m/45'/60'/0'/0/0").Value;
        var status = AnswerSwaps.Forged(strangers, asked.Request with { Subject = strangers.Request.Subject, Path = path });
        status["signature"]!["keyPath"] = path.ToString();
        Relay.Answer("* /requests/*", RelayAnswer.Of(status));

        Assert.Empty((await User.FailAsync($"vaultgrid request execute {asked.Request.Id}", "which key signed")).Output);
    }

    [Fact]
    public async Task Administrator_who_may_not_see_the_key_reads_a_signed_request_without_its_signature()
    {
        var asked = await Desk.SignAsync("treasury", Signed.Transaction, Account, 1);
        const string Admin = "--client-cert \"$C/admin-1.pem\" --client-key \"$C/admin-1.key\"";
        Relay.Withhold("GET /clusters/*", RefusalCode.CallerRefused, status: 403);

        var status = await User.JsonAsync($"vaultgrid request status {asked.Request.Id} {Admin}");

        Assert.Equal(("done", null), ((string?)status["state"], status["signature"]));
        Assert.Contains("left out", (string?)status["unverified"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Listing_waits_only_once_for_a_cluster_that_does_not_answer()
    {
        _ = await Desk.SignAsync("treasury", Signed.Transaction, Account, 1);
        _ = await Desk.SignAsync("treasury", Signed.Transaction, Account, 2);
        Relay.Forget();
        Relay.Withhold("GET /clusters/*/state", RefusalCode.GridUnavailable);

        var listed = await User.RunAsync("vaultgrid request list --cluster 1 --limit 2 --json");

        Assert.Equal(2, listed.Output.Split("the signature is left out").Length - 1);
        Assert.Single(Relay.Seen, seen => seen.Call.Path.Contains("/requests/", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Decision_on_a_file_shows_no_signature_of_another_request()
    {
        var (asked, strangers) = await Desk.WithStrangersAsync("treasury", Account);
        Relay.Answer("* /requests*", RelayAnswer.Of(AnswerSwaps.Forged(strangers, strangers.Request with { Id = asked.Request.Id })));

        foreach (var command in (string[])["approve", "reject --reason late"])
        {
            var status = (await User.JsonAsync($"vaultgrid {command} {asked.File} {SigningDesk.Admin}"))["status"]!;
            Assert.Null(status["signature"]);
            Assert.StartsWith("the signature is left out", (string?)status["unverified"], StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Key_beside_a_signature_is_the_one_that_signed()
    {
        var asked = await Desk.SignAsync("treasury", Signed.Transaction, Account, 1);
        Relay.Change("POST /requests/*", status => status["key"] = Hash256.Sha256([]).ToString());
        var execute = $"vaultgrid request execute {asked.Approved}";

        Assert.Matches($"(?m)^key: +{asked.Request.Key}$", (await User.RunAsync(execute)).Output);
        Assert.Equal(asked.Request.Key.ToString(), (string?)(await User.JsonAsync(execute))["key"]);
    }
}

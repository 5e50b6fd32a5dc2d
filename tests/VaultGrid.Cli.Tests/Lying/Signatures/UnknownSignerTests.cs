using VaultGrid.Cli.Files;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying.Signatures;

/// <summary>Where the signer can't be verified, the output says so. With pins and your request, no relay brings that about.</summary>
public sealed class UnknownSignerTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Account = "m/44'/60'/0'";

    private SigningDesk Desk => field ??= new(User, Real);

    [Theory]
    [InlineData(Signed.Transaction), InlineData(Signed.Taproot), InlineData(Signed.Psbt), InlineData(Signed.Batch)]
    public async Task Without_pins_the_signer_is_called_unverified_and_the_document_is_still_compared(Signed what)
    {
        var (key, account) = (await Desk.KeyAsync(KeyCustody.Copied, what), SigningDesk.AccountOf(KeyCustody.Copied, what, 0));
        var (asked, other) = (await Desk.SignAsync(key, what, account, 1), await Desk.SignAsync(key, what, account, 2));
        var execute = $"unset VAULTGRID_PINS; vaultgrid request execute {asked.Approved}";

        Assert.Contains("warning: not verified: which key signed", (await User.RunAsync(execute)).Error, StringComparison.Ordinal);
        Relay.Answer("POST /requests/*", RelayAnswer.Of(AnswerSwaps.Signature(asked, other)));
        await User.FailAsync($"{execute} --json", "enclave.fault");
    }

    [Fact]
    public async Task Without_pins_a_cluster_key_signs_for_taproot_at_a_path_without_hardened_steps()
    {
        var asked = await Desk.SignAsync(await Desk.KeyAsync(KeyCustody.Copied, Signed.Taproot), Signed.Taproot, "m/84/0/0", 1);

        var run = await User.RunAsync($"unset VAULTGRID_PINS; vaultgrid request execute {asked.Approved}");

        Assert.Contains("warning: not verified: which key signed", run.Error, StringComparison.Ordinal);
    }

    // The request doesn't name the key's custody, so it could be a cluster key's.
    [Fact]
    public async Task Without_pins_a_relay_that_withholds_a_shared_keys_evidence_gets_a_warning_and_with_pins_a_refusal()
    {
        var key = await Desk.KeyAsync(KeyCustody.Shared, Signed.Transaction);
        var (asked, strangers) = await Desk.WithStrangersAsync(key, SigningDesk.AccountOf(KeyCustody.Shared, Signed.Transaction, 0));
        Relay.Answer("POST /requests/*", RelayAnswer.Of(AnswerSwaps.Signature(asked, strangers)));
        var sign = $"vaultgrid sign {asked.Approved}";
        await User.FailAsync($"unset VAULTGRID_PINS; {sign}", "don't use it");
        Relay.Withhold("GET *evidence*", RefusalCode.KeyUnknown);

        var run = await User.RunAsync($"unset VAULTGRID_PINS; {sign}");

        Assert.Contains("warning: not verified: which key signed", run.Error, StringComparison.Ordinal);
        await User.FailAsync(sign, "don't use it");
    }

    [Fact]
    public async Task Nothing_is_signed_when_the_public_key_is_refused()
    {
        var file = await Desk.WriteAsync("treasury", Signed.Transaction, Account, 1);
        Relay.Withhold("GET /clusters/*/state", RefusalCode.CallerRefused, 403);

        await User.FailAsync($"vaultgrid sign {file} --approval {file}.1 --approval {file}.2 --json", "caller.refused");

        Assert.DoesNotContain(Relay.Seen, seen => seen.Call.Method == "POST");
    }

    [Fact]
    public async Task Key_that_is_unknown_or_deleted_is_refused_as_such()
    {
        await User.EnactAsync($"vaultgrid key create signer-gone --cluster 1 {GridUser.Admins}");
        var file = await Desk.WriteAsync("signer-gone", Signed.Transaction, Account, 1);
        var request = (SignRequest)RequestFile.Read(User.PathOf(file)).Request.Request;
        await File.WriteAllBytesAsync(
            User.PathOf("unknown.json"),
            RequestDocument.Of(request with { Key = Hash256.Sha256([]) }).Utf8,
            Cancel
        );
        await User.EnactAsync("vaultgrid key delete 1/signer-gone");

        await User.FailAsync("vaultgrid sign unknown.json --json", "key.unknown");
        await User.FailAsync($"vaultgrid sign {file} --approval {file}.1 --approval {file}.2 --json", "deleted");
    }

    [Theory]
    [InlineData("signer-deleted", "key delete 1/signer-deleted", "'signer-deleted' was deleted")]
    [InlineData("signer-narrowed", $"key policy 1/signer-narrowed {GridUser.Admins} --allow-path \"m/84'/0'/0'/0/*\"", "no longer leads")]
    public async Task Signature_that_outlives_its_key_or_path_is_called_unverified(string key, string change, string cause)
    {
        await User.EnactAsync($"vaultgrid key create {key} --cluster 1 {GridUser.Admins}");
        var asked = await Desk.SignAsync(key, Signed.Transaction, Account, 1);
        await User.EnactAsync($"vaultgrid {change}");

        var status = await User.JsonAsync($"vaultgrid request status {asked.Request.Id}");

        Assert.Contains(cause, (string?)status["unverified"], StringComparison.Ordinal);
        Assert.Equal((string?)asked.Status["signature"]!["rawTransaction"], (string?)status["signature"]!["rawTransaction"]);
    }

    [Theory]
    [InlineData(RefusalCode.KeyUnknown), InlineData(RefusalCode.PolicyPath), InlineData(RefusalCode.InputUnsupported)]
    [InlineData(RefusalCode.RevocationsOverdue), InlineData(RefusalCode.ChannelWaiting)]
    public async Task Relay_that_withholds_the_public_key_gets_no_signature_shown(RefusalCode excuse)
    {
        var (asked, strangers) = await Desk.WithStrangersAsync("treasury", Account);
        Relay.Answer("* /requests/*", RelayAnswer.Of(AnswerSwaps.Signature(asked, strangers)));
        Relay.On("GET /clusters/*/state", call =>
            call.Query.Contains("path=", StringComparison.Ordinal) ? Task.FromResult(RelayAnswer.Refused(excuse)) : Relay.PassAsync(call)
        );

        foreach (var command in (string[])[$"sign {asked.Approved}", $"request status {asked.Request.Id}"])
        {
            var run = await User.TryAsync($"vaultgrid {command}");
            Assert.NotEqual(0, run.ExitCode);
            Assert.Empty(run.Output);
        }
    }

    [Fact]
    public async Task Device_that_only_a_CA_vouches_for_cannot_name_the_signer()
    {
        var other = await Desk.KeyAsync(KeyCustody.Copied, Signed.Transaction, true);
        var asked = await Desk.SignAsync("treasury", Signed.Transaction, Account, 1);
        var strangers = await Desk.SignAsync(other, Signed.Transaction, Account, 1);
        var xpub = (string)(await User.JsonAsync($"vaultgrid key xpub 1/{other} --path \"{Account}\""))["xpub"]!;
        using var forger = new CertifiedStranger(Real, Node(1, 1));
        Relay.Answer("* /requests/*", RelayAnswer.Of(AnswerSwaps.Signature(asked, strangers)));
        Relay.Change("GET /clusters/1/nodes/*/state", answer =>
        {
            var stated = StateStatement.Parse(Convert.FromHexString(((string)answer["statement"]!)[2..])).Value;
            answer["statement"] = Hex.Encode((stated with { Account = ExtendedPublicKey.Parse(xpub).Value }).ToBytes());
            forger.TakeOver(answer);
        });

        await User.FailAsync($"vaultgrid sign {asked.Approved} --json", "grid.unverified");
        await User.FailAsync($"vaultgrid request status {asked.Request.Id} --json", "grid.unverified");
    }
}

using VaultGrid.LocalGrid;
using VaultGrid.Model;
using static VaultGrid.Cli.Tests.Lying.DomainDesk;

namespace VaultGrid.Cli.Tests.Lying.Signatures;

/// <summary>The commands that show a signature without a request get the true answer to another call.</summary>
public sealed class SwappedCallTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Audit = "POST /clusters/*/audit";
    private const string Sign = "POST /shared-keys/*/sign";
    private const string Refused = "enclave.fault";

    [Theory]
    [InlineData(Audit, "key audit 1/treasury --message 0x01", "key audit 2/treasury --message 0x01")]
    [InlineData(Audit, "key audit 1/treasury --message 0x01", "key audit 1/treasury --message 0x02")]
    [InlineData(Sign, "hsm sign own-ed25519 --message one", "hsm sign stranger-ed25519 --message one")]
    [InlineData(Sign, "hsm sign own-ed25519 --message one", "hsm sign own-ed25519 --message two")]
    [InlineData(Sign, "key sign own-ed25519 --message one", "key sign stranger-ed25519 --message one")]
    [InlineData(Sign, "key sign own-ed25519 --message one", "key sign own-ed25519 --message two")]
    public async Task Answer_to_another_call_is_refused(string route, string asked, string other)
    {
        foreach (var isStranger in route == Sign ? (bool[])[false, true] : [])
            await new SigningDesk(User, Real).KeyAsync(KeyCustody.Shared, Signed.Ed25519, isStranger);
        Assert.Null((await User.JsonAsync($"vaultgrid {asked}"))["unverified"]);
        await User.RunAsync($"vaultgrid {other}");
        Relay.Replay(route);

        await User.FailAsync($"vaultgrid {asked} --json", Refused);
    }

    [Fact]
    public async Task Shared_keys_signature_under_a_false_path_is_refused()
    {
        var key = await new SigningDesk(User, Real).KeyAsync(KeyCustody.Shared, Signed.Ed25519);
        Relay.Change(Sign, answer => answer["keyPath"] = "m/7");

        await User.FailAsync($"vaultgrid hsm sign {key} --message one --json", Refused);
    }

    [Fact]
    public async Task Session_with_a_strangers_signature_is_refused()
    {
        var (desk, account) = (new SigningDesk(User, Real), SigningDesk.AccountOf(KeyCustody.Dealt, Signed.Transaction, 0));
        var asked = await desk.SignAsync(await desk.KeyAsync(KeyCustody.Dealt, Signed.Transaction), Signed.Transaction, account, 1);
        var stranger = await desk.KeyAsync(KeyCustody.Dealt, Signed.Transaction, isStranger: true);
        var strangers = await desk.SignAsync(stranger, Signed.Transaction, account, 1);
        var show = $"vaultgrid threshold show {asked.Status["session"]}";
        Assert.StartsWith("what was asked", (string?)(await User.JsonAsync(show))["unverified"], StringComparison.Ordinal);
        Relay.Change("GET /sessions/*", session => session["signature"] = strangers.Status["signature"]!.DeepClone());

        await User.FailAsync($"{show} --json", Refused);
    }

    [Fact]
    public async Task Session_that_signed_an_input_of_a_psbt_is_shown()
    {
        var (desk, account) = (new SigningDesk(User, Real), SigningDesk.AccountOf(KeyCustody.Dealt, Signed.Psbt, 0));
        var asked = await desk.SignAsync(await desk.KeyAsync(KeyCustody.Dealt, Signed.Psbt), Signed.Psbt, account, 1);

        await User.RunAsync($"vaultgrid threshold show {asked.Status["session"]}");
    }

    [Fact]
    public async Task Domains_signature_of_another_file_is_refused()
    {
        var (desk, domain) = (new DomainDesk(User), LocalTrusts.NewDomain());
        var chain = await desk.ChainAsync("operator");
        var create = $"vaultgrid key create {domain} --custody domain --kind ecdsa-secp256k1 --chain {chain}";
        await User.RunAsync($"{create} --user \"$C/client.pem\" {As("operator")}");
        var other = await User.JsonAsync($"echo one > one; echo two > two; vaultgrid domain sign {domain} two");
        Relay.Change("POST */calls", answer => answer["result"] = other["signature"]!.DeepClone());

        await User.FailAsync($"vaultgrid domain sign {domain} one --out one.sig --json", Refused);

        Assert.False(File.Exists(User.PathOf("one.sig")));
    }
}

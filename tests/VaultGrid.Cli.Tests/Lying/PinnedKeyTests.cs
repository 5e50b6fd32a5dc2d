using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The grid lies about keys and addresses to a client with pins. The same lie works on a client without.</summary>
public sealed class PinnedKeyTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Unpinned = "unset VAULTGRID_PINS;";
    private const string Path = "m/44'/60'/0'/0/0";
    private const string Xpub = $"vaultgrid key xpub 1/treasury --path \"{Path}\"";
    private const string Statements = "GET /clusters/1/nodes/*/state";

    [Theory]
    [InlineData(Xpub)]
    [InlineData("vaultgrid key accounts 1/treasury")]
    public async Task Relay_cannot_show_its_own_address(string command)
    {
        var (ours, theirs) = (await AddressAsync(1), await AddressAsync(2));
        Relay.Substitute("GET /clusters/1/keys/treasury/accounts", "/clusters/1", "/clusters/2");

        var fooled = await User.RunAsync($"{Unpinned} {command}");
        var pinned = await User.RunAsync(command);

        Assert.Contains(theirs, fooled.Output, StringComparison.Ordinal);
        Assert.Contains("warning: not verified", fooled.Error, StringComparison.Ordinal);
        Assert.Contains(ours, pinned.Output, StringComparison.Ordinal);
        Assert.Empty(pinned.Error);
    }

    [Fact]
    public async Task Changed_statement_is_refused()
    {
        Relay.Change(Statements, signed => Forgery.Edit(signed, state => state with { Time = state.Time.AddSeconds(1) }));

        await User.FailAsync(Xpub, "has no valid signature");
    }

    [Fact]
    public async Task Replayed_statement_is_refused()
    {
        await User.RunAsync("vaultgrid key show 1/treasury");
        Relay.Replay(Statements);

        await User.FailAsync("vaultgrid key show 1/treasury", "has another nonce");
    }

    [Fact]
    public async Task Statement_about_another_path_is_refused()
    {
        Silo.ChangeCall(null, EnclaveCallKind.State, call =>
        {
            var query = call.Read(StateCall.Read).Query;
            return call.Instead(
                new StateCall(query with { Path = query.Path is null ? null : DerivationPath.Parse("m/44'/60'/1'/0/0").Value })
            );
        });

        await User.FailAsync(Xpub, "answers another question");
    }

    [Fact]
    public async Task Statement_of_another_cluster_is_refused()
    {
        Relay.Substitute(Statements, "/clusters/1", "/clusters/2");

        await User.FailAsync(Xpub, "is of another node");
    }

    [Fact]
    public async Task Withheld_statements_show_nothing()
    {
        Relay.Withhold(Statements, RefusalCode.ResourceUnknown);

        Assert.Empty((await User.FailAsync(Xpub, "says the lying relay")).Output);
    }

    [Fact]
    public async Task One_member_is_enough_while_the_others_are_down_or_hang()
    {
        var released = new TaskCompletionSource();
        Silo.Withhold(Node(1, 1), EnclaveCallKind.State, EnclaveCallKind.ClusterHistory);
        Relay.On("GET /clusters/1/nodes/2/state", async call =>
        {
            await released.Task;
            return await Relay.PassAsync(call);
        });

        var shown = await User.TryAsync(Xpub);
        released.SetResult();

        Assert.Contains(await AddressAsync(1), shown.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("vaultgrid key show 1/treasury")]
    [InlineData("vaultgrid key delete 1/treasury --purpose test --out request.json")]
    [InlineData(
        $"vaultgrid request new sign-digest --cluster 1 --key treasury --path \"{Path}\" --digest $DIGEST --purpose test --out request.json"
    )]
    public async Task Relay_cannot_show_another_policy(string command)
    {
        var lax = Real.DefaultPolicy(KeyId.Parse("treasury")) with { Quorum = 1 };
        User.Environment["DIGEST"] = lax.Hash().ToString();
        Relay.Change("GET /clusters/1/keys/treasury", key =>
            (key["policy"], key["policyDocument"]) = (lax.Hash().ToString(), Hex.Encode(lax.ToUtf8()))
        );

        await User.FailAsync(command, "disagree about the policy of 'treasury'");
        await User.RunAsync($"{Unpinned} {command}");
    }

    [Fact]
    public async Task Relay_cannot_give_another_key_the_name()
    {
        await User.EnactAsync($"vaultgrid key create look-alike --cluster 1 {GridUser.Admins}");
        Relay.On("GET /clusters/1/keys/treasury", async call =>
        {
            var key = (await Relay.PassAsync(call with { Path = "/clusters/1/keys/look-alike" })).Json;
            key["keyId"] = "treasury";
            return RelayAnswer.Of(key);
        });

        await User.FailAsync(Xpub, "disagree about the name of 'look-alike'");
        Assert.DoesNotContain(await AddressAsync(1), (await User.RunAsync($"{Unpinned} {Xpub}")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Relay_cannot_move_a_pinned_name_to_another_cluster()
    {
        await User.RunAsync("vaultgrid key show 1/treasury");
        Relay.Withhold("GET /clusters/1/keys/treasury", RefusalCode.KeyUnknown);

        await User.FailAsync("vaultgrid key accounts treasury", "under that name");
        Assert.Contains(
            await AddressAsync(2),
            (await User.RunAsync($"{Unpinned} vaultgrid key accounts treasury")).Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Dealt_key_is_verified_while_its_first_cluster_is_silent()
    {
        Assert.True(PathPattern.TryParse("m/0/*", out var paths));
        var policy = Real.Ceremony.Policy(KeyId.Parse("pinned-dealt"), 2, [SigningAlgorithm.EcdsaSecp256k1], [paths]);
        var key = await Real.DealKeyAsync(policy, 2, [.. Real.Clusters], Cancel);
        Relay.Withhold(Statements, RefusalCode.EnclaveDetached, 503);
        var root = await User.JsonAsync("vaultgrid key xpub 1/pinned-dealt --path m");
        Assert.Equal(Hex.Encode(key.Threshold!.PublicKey.Span), (string?)root["publicKey"]);
        BeHonest();

        Relay.Change("GET /clusters/1/keys/pinned-dealt", shown => shown["threshold"]!["chainCode"] = key.Key.ToString());
        await User.FailAsync("vaultgrid key show 1/pinned-dealt", "disagree about the shares");
    }

    [Fact]
    public async Task Relay_cannot_misreport_a_shared_key()
    {
        var key = await Real.SharedKeys.GenerateAsync(KeyId.Parse("pinned-shared"), KeyKind.Ed25519, Real.SharedKeys.Holders(3, 1), Cancel);
        var show = $"vaultgrid key show {key.Key}";
        await User.RunAsync($"{show} && vaultgrid hsm getpk pinned-shared");

        Relay.Change("GET /shared-keys/0x*", shown => shown["publicKey"] = key.Key.ToString());
        await User.FailAsync(show, "disagree about the public key");
        Relay.Change("GET /shared-keys/0x*", shown => shown["holders"]![2]!["node"] = "2/3");
        await User.FailAsync(show, "disagree about the holders");
        BeHonest();

        // The holders' own statements don't cover the policy in their evidence.
        var lax = Real.SharedKeys.Policy(key.Birth.KeyId, KeyKind.Ed25519) with { Quorum = 1 };
        Relay.Change("GET /shared-keys/*/evidence", shown =>
        {
            var evidence = Wire.Read(Forgery.Bytes(shown["evidence"]), KeyEvidence.Read) with { FirstPolicy = lax.ToUtf8() };
            shown["evidence"] = Hex.Encode(Wire.Write(writer => KeyEvidence.Write(writer, evidence)).Span);
        });
        await User.FailAsync("vaultgrid hsm getpk pinned-shared", "disagree about the policy");
        using var client = Connect();
        Assert.Equal(RefusalCode.GridUnverified, (await Keys(client).OpenAsync(key.Key.ToString(), Cancel)).Refusal?.Code);
    }

    [Fact]
    public async Task Relay_cannot_show_its_own_address_for_a_wallet_account()
    {
        var (ours, theirs) = (await AddressAsync(1), await AddressAsync(2));
        var account = new JsonObject
        {
            ["name"] = "payouts",
            ["chain"] = "eip155:1",
            ["address"] = theirs,
            ["path"] = Path,
            ["clusters"] = new JsonArray("1"),
            ["keyId"] = "treasury",
            ["key"] = (await Real.Client.GetKeyAsync(new ClusterId(1), KeyId.Parse("treasury"), Cancel)).Value.Key.ToString(),
            ["payments"] = 0,
        };
        Relay.ShowAccount(account);

        await User.FailAsync("vaultgrid wallet show payouts", "is not that of 'treasury'");
        Assert.DoesNotContain(
            theirs,
            (await User.FailAsync("vaultgrid wallet list", "'payouts' is left out")).Output,
            StringComparison.Ordinal
        );
        Assert.Contains(theirs, (await User.RunAsync($"{Unpinned} vaultgrid wallet show payouts")).Output, StringComparison.Ordinal);

        account["address"] = ours;
        await User.FailAsync("vaultgrid wallet open payouts --chain eip155:1 --cluster 2 --key treasury", "with another key or path");
        await User.RunAsync("vaultgrid wallet show payouts");

        Relay.Answer(
            "GET */address-book",
            RelayAnswer.Of(Forgery.Page(new JsonObject { ["address"] = theirs, ["lists"] = new JsonArray("book") }))
        );
        await User.FailAsync("vaultgrid wallet book show payouts", $"doesn't list {theirs}");

        // No enclave is asked about a user's own key.
        (account["address"], account["key"], account["keyId"]) = (theirs, null, null);
        await User.FailAsync("vaultgrid wallet show payouts", $"than the pinned {ours}");
    }

    [Fact]
    public async Task Key_handle_takes_its_public_key_from_a_member()
    {
        using var client = Connect();
        var path = DerivationPath.Parse(Path).Value;
        var ours = (await Real.Client.GetAccountAsync(new ClusterId(1), KeyId.Parse("treasury"), path, Cancel)).Value.PublicKey;
        Relay.Substitute("GET /clusters/1/keys/treasury/accounts", "/clusters/1", "/clusters/2");

        async Task<byte[]> PublicKeyAsync(KeyDirectory keys) =>
            (await (await keys.OpenAsync("1/treasury", Cancel)).Value.GetPublicKeyAsync(path, Cancel)).Value.Bytes.ToArray();

        Assert.Equal(ours.ToArray(), await PublicKeyAsync(Keys(client)));
        Assert.NotEqual(ours.ToArray(), await PublicKeyAsync(KeyDirectory.ForOwnCalls(client, Real.Identity, TimeProvider.System)));
    }

    [Fact]
    public async Task Key_handle_writes_no_request_under_a_policy_that_the_relay_made_up()
    {
        using var client = Connect();
        var key = (await Keys(client).OpenAsync("1/treasury", Cancel)).Value;
        var lax = Real.DefaultPolicy(KeyId.Parse("treasury")) with { Quorum = 1 };
        Relay.Change("GET /clusters/1/keys/treasury", shown => shown["policyDocument"] = Hex.Encode(lax.ToUtf8()));

        var asked = await key.SignAsync(Digest(), new Authorisation.Approvals("test"), Cancel);

        Assert.Equal(RefusalCode.GridUnverified, asked.Refusal?.Code);
    }

    [Fact]
    public async Task Verifying_adds_no_enclave_call_to_an_open_keys_signature_and_one_statement_to_a_command()
    {
        using var client = Connect();
        var key = (await Keys(client).OpenAsync("1/treasury", Cancel)).Value;
        _ = await key.GetPublicKeyAsync(Digest().Path, Cancel);
        Assert.Equal(2, Silo.Seen.Count(seen => seen.Call.Kind == EnclaveCallKind.State));
        var approved = await User.ApprovedAsync(
            $"vaultgrid request new sign-digest --cluster 1 --key treasury --path \"{Path}\" --digest {Hash256.Sha256([1])}"
        );
        Silo.Forget();

        var pending = (SignResult.AwaitingApproval)(await key.SignAsync(Digest(), new Authorisation.Approvals("test"), Cancel)).Value;
        foreach (var approval in await Real.Requests.ApproveFiledAsync(RequestId.Parse(pending.Id), 2, Cancel))
            _ = (await Real.Client.ApproveAsync(RequestId.Parse(pending.Id), approval, Cancel)).Value;
        Assert.IsType<SignResult.Signed>((await key.ResumeAsync(pending.Request, Cancel)).Value);
        Assert.DoesNotContain(Silo.Seen, seen => seen.Call.Kind is EnclaveCallKind.State or EnclaveCallKind.ClusterHistory);

        await User.RunAsync($"vaultgrid sign {approved} && vaultgrid request execute {approved}");
        Assert.Equal(2, Silo.Seen.Count(seen => seen.Call.Kind == EnclaveCallKind.Perform));
        Assert.Equal(2, Silo.Seen.Count(seen => seen.Call.Kind == EnclaveCallKind.State));
    }

    private static SignInput Digest() => new(SigningAlgorithm.EcdsaSecp256k1, new byte[32]) { Path = DerivationPath.Parse(Path).Value };

    private async Task<string> AddressAsync(uint cluster) =>
        (await Real.Client.GetAccountAsync(new ClusterId(cluster), KeyId.Parse("treasury"), DerivationPath.Parse(Path).Value, Cancel))
            .Value
            .Ethereum;

    private VaultGridClient Connect() =>
        VaultGridClient.Create(new() { Address = Relay.Address }, Real.Identity, new(Real.Ceremony.Trusted()), TimeProvider.System).Value;

    private KeyDirectory Keys(IVaultGrid client)
    {
        var pins = GridPins.Open(User.Environment[GridPins.Variable]).Value;
        return new KeyDirectory(client, Real.Identity, new(Real.Ceremony.Trusted()), TimeProvider.System, pins).WithSharedKeys();
    }
}

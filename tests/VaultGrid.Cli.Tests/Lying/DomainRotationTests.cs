using VaultGrid.Cli.Domains;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;
using static VaultGrid.Cli.Tests.Lying.DomainDesk;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A Domain's owner rotates, while services keep their handles and jobs the first revision's file.</summary>
public sealed class DomainRotationTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Stake = "master key 1 will be out of reach, and with it every file";

    private readonly DomainId _id = LocalTrusts.NewDomain();

    private DomainDesk Desk => new(User);

    private static string Encrypt => $"vaultgrid encrypt --domain first.json secret new.vault {As("keeper")}";

    [Fact]
    public async Task What_a_running_service_encrypts_after_a_drop_opens_after_its_restart()
    {
        await CreateAsync();
        using var identity = ServiceIdentity();
        using var client = Real.Connect(identity, retries: 2);
        var service = await OpenAsync(client, identity);
        await RotateAsync("--new-master");
        await RotateAsync("--drop-below 2");

        using var record = SecretBytes.Random(32);
        var ciphertext = (await service.EncryptAsync(record, default, Cancel)).Value;

        var opened = await (await OpenAsync(client, identity)).DecryptAsync(ciphertext, default, Cancel);
        Assert.Null(opened.Refusal);
        opened.Value.Dispose();
    }

    [Fact]
    public async Task An_old_file_encrypts_under_the_newest_master_key_and_opens_both()
    {
        await CreateAsync();
        await User.RunAsync(Encrypt.Replace("new.vault", "old.vault", StringComparison.Ordinal));
        await RotateAsync("--new-master");

        Assert.Equal(2, (int)(await User.JsonAsync(Encrypt))["masterVersion"]!);
        await User.RunAsync(
            $"for v in old new; do vaultgrid decrypt --domain first.json $v.vault $v {As("keeper")} && cmp secret $v || exit; done"
        );
        await User.FailAsync($"vaultgrid key backup verify first.json {As("keeper")}", "lacks master key 2");
    }

    [Fact]
    public async Task An_old_file_moves_data_from_a_dropped_master_key_to_the_newest()
    {
        await CreateAsync();
        await User.RunAsync(Encrypt);
        await RotateAsync("--new-master");
        await RotateAsync("--drop-below 2");
        var decrypt = $"vaultgrid decrypt new.vault back {As("keeper")}";
        await User.FailAsync(decrypt, "holds no master key of version 1");

        var moved = await User.JsonAsync($"vaultgrid domain rewrap-file new.vault --domain first.json {As("keeper")}");

        Assert.Equal(2, (int)moved["to"]!);
        await User.RunAsync($"{decrypt} && cmp secret back");
    }

    [Fact]
    public async Task The_silo_keeps_an_old_revision_from_a_node_that_missed_the_rotation()
    {
        await CreateAsync();
        Silo.Withhold(Node(1, 1), EnclaveCallKind.VerifyDomain);
        await RotateAsync("--new-master");

        Assert.Equal(2, (int)(await User.JsonAsync(Encrypt))["masterVersion"]!);
        Assert.Single(Silo.Seen, seen => seen is { Call.Kind: EnclaveCallKind.UseDomain, Answer.Refusal: null });
    }

    [Fact]
    public async Task An_answer_that_a_rotation_overtook_is_not_used()
    {
        await CreateAsync();
        using var identity = ServiceIdentity();
        using var client = Real.Connect(identity, retries: 2);
        var owner = new DomainClient(client.Trusts, identity, new(Real.Ceremony.Trusted()), TimeProvider.System);
        var (first, uses) = (Desk.Read("first.json"), 0);
        Silo.On(null, EnclaveCallKind.UseDomain, async call =>
        {
            var answer = await Silo.PassAsync(call);
            if (answer.Refusal is null && Interlocked.Increment(ref uses) == 1)
                _ = (await owner.RotateAsync(first, newMaster: true, 0, Cancel)).Value;
            return answer;
        });

        Assert.Equal(2, (int)(await User.JsonAsync(Encrypt))["masterVersion"]!);
    }

    [Fact]
    public async Task Silo_cannot_have_a_replaced_master_key_encrypt_at_a_node_that_was_told()
    {
        await CreateAsync();
        await RotateAsync("--new-master");
        var first = Desk.Read("first.json");
        Serve(first);

        // As a silo would that has an older database.
        Relay.On("POST /domains/*/calls", async call =>
        {
            var (signed, parameters) = Read(call);
            var answer = await Silo.Enclave(Node(1, 1)).AskAsync(new UseDomainCall(signed, parameters, first.ToBytes()), Cancel);
            return RelayAnswer.Refused(answer.Refusal?.Code ?? RefusalCode.KeyUnknown, 409);
        });

        await User.FailAsync($"{Encrypt} --json", "state.conflict");
    }

    [Fact]
    public async Task Relay_that_hides_the_rotation_gets_nothing_encrypted()
    {
        await CreateAsync();
        await RotateAsync("--new-master");
        Serve(Desk.Read("first.json"));

        await User.FailAsync(Encrypt, "the grid keeps revision 2");
    }

    [Fact]
    public async Task An_old_file_follows_the_Domain_to_other_nodes()
    {
        await CreateAsync();
        await SucceedTrustAsync();
        Silo.Forget();

        await User.RunAsync($"unset VAULTGRID_PINS; {Encrypt}");

        var used = Assert.Single(Silo.Seen, seen => seen is { Call.Kind: EnclaveCallKind.UseDomain, Answer.Refusal: null });
        var asked = (DomainParameters.Encrypt)DomainParameters.Parse(used.Call.Read(UseDomainCall.Read).Parameters.Span).Value;
        Assert.NotEqual(Desk.Read("first.json").Keys.Hash, asked.Keys);

        var other = await Desk.ChainAsync("stranger");
        var newest = (await Real.Client.Trusts.GetChainAsync(other, Cancel)).Value.Newest;
        Relay.Substitute("GET /trusts/*", Desk.Read("first.json").Trust.Hash.ToString(), newest.ToString());
        await User.FailAsync($"unset VAULTGRID_PINS; rm new.vault; {Encrypt}", "another Trust than");
    }

    [Fact]
    public async Task Relay_cannot_lead_a_file_back_to_an_earlier_Trust()
    {
        await CreateAsync();
        await RotateAsync("");
        var stale = await RewrappedElsewhereAsync();
        await SucceedTrustAsync();
        await User.RunAsync($"vaultgrid key backup {_id} --out third.json");
        Relay.Withhold("POST /domains/*/calls", RefusalCode.StateConflict, 409);
        Serve(stale);

        await User.FailAsync(Encrypt.Replace("first.json", "third.json", StringComparison.Ordinal), "doesn't descend from");
    }

    [Fact]
    public async Task An_old_file_follows_a_first_list_of_users_only_by_a_pin()
    {
        await CreateAsync();
        await RotateAsync("--new-master --user keeper.pem");

        await User.FailAsync($"unset VAULTGRID_PINS; {Encrypt}", "ask its owner for the new file");
        Assert.Equal(2, (int)(await User.JsonAsync(Encrypt))["masterVersion"]!);
    }

    [Fact]
    public async Task The_grid_takes_no_later_revision_that_lacks_its_newest_master_key()
    {
        await CreateAsync();
        await RotateAsync("--new-master");
        var stale = await RewrappedElsewhereAsync();

        var stored = await Real.Client.Trusts.StoreDomainAsync(new DocumentSubmission(stale.ToBytes()), Cancel);

        Assert.Equal(RefusalCode.StateConflict, stored.Refusal?.Code);
    }

    [Fact]
    public async Task A_dropped_key_pair_signs_no_more_for_an_open_handle()
    {
        await CreateAsync("--kind ed25519");
        using var identity = ServiceIdentity();
        using var client = Real.Connect(identity, retries: 2);
        var service = await OpenAsync(client, identity);
        var hello = new SignInput(SigningAlgorithm.Ed25519, "hello"u8.ToArray());
        await RotateAsync("--new-master");
        Assert.Null((await service.SignAsync(hello, Authorisation.OwnCall, Cancel)).Refusal);
        Silo.Withhold(Node(1, 1), EnclaveCallKind.VerifyDomain);

        await RotateAsync("--drop-below 2 --yes");

        Assert.Equal(RefusalCode.KeyUnknown, (await service.SignAsync(hello, Authorisation.OwnCall, Cancel)).Refusal?.Code);
    }

    [Fact]
    public async Task Dropping_a_master_key_asks_a_person_and_warns_a_script()
    {
        await CreateAsync();
        await RotateAsync("--new-master");
        var drop = $"vaultgrid domain rotate {_id} --drop-below 2 {As("keeper")}";

        foreach (var command in (string[])[drop, $"vaultgrid key delete {_id} {As("keeper")}"])
        {
            var asked = await User.FailAsync($"echo no | script -qec '{command}' /dev/null", "the answer was not 'yes'");
            Assert.Contains(Stake, asked.Output, StringComparison.Ordinal);
        }

        Assert.Contains(Stake, (await User.RunAsync($"{drop} < /dev/null")).Error, StringComparison.Ordinal);
    }

    private static (SignedCall Call, byte[] Parameters) Read(RelayCall call)
    {
        byte[] Field(string name) => Convert.FromHexString(((string)call.Json[name]!)[2..]);
        return (new(Field("body"), Field("certificate"), Field("signature")), Field("parameters"));
    }

    private async Task CreateAsync(string options = "")
    {
        var chain = await Desk.ChainAsync("operator");
        await Desk.ClientAsync("keeper", $"--claim {_id}=all");
        await User.RunAsync(
            $"echo salaries > secret && vaultgrid key create {_id} --custody domain --chain {chain} {options} --out first.json {As("keeper")}"
        );
    }

    private async Task RotateAsync(string options) =>
        await User.RunAsync($"vaultgrid domain rotate {_id} {options} {As("keeper")} < /dev/null");

    // Revision 4 of a site that has only the first file. This grid, which is at revision 2, refuses the calls.
    private async Task<Domain> RewrappedElsewhereAsync()
    {
        var stale = Desk.Read("first.json");
        for (var i = 0; i < 3; i++)
        {
            DomainInput.Write(User.PathOf($"stale-{i}.json"), stale);
            await User.FailAsync($"vaultgrid domain rotate stale-{i}.json {As("keeper")}", "is at revision 2 by now");
            var (call, parameters) = Read(Relay.Seen.Last(seen => seen.Call.Path.EndsWith("/calls", StringComparison.Ordinal)).Call);
            var next = await Silo.Enclave(Node(1, 1)).AskAsync(new RotateDomainCall(call, parameters, stale.ToBytes()), Cancel);
            stale = SealedKeys.Parse(next.Value.Span, new()).Value.Under(stale.Trust);
        }

        return stale;
    }

    private async Task SucceedTrustAsync()
    {
        await User.RunAsync($"vaultgrid trust hsm-key 1/2 --chain {Desk.Read("first.json").Trust.Body.Id} --out second.hsm");
        await User.RunAsync("vaultgrid trust add-hsm operator.trust --hsm second.hsm --out second.draft");
        await User.RunAsync($"vaultgrid trust sign second.draft --after operator.trust {SignedBy("operator")} --out second.signed");
        await User.RunAsync("vaultgrid trust seal second.signed --out second.trust");
        await Wait.UntilAsync("the re-wrapping", async () => (await Real.Client.Trusts.GetDomainAsync(_id, Cancel)).Value.TrustNumber == 2);
    }

    private TlsIdentity ServiceIdentity() =>
        Real.Ceremony.Client($"s-{Guid.NewGuid():N}", ClientClaims.Of([new DomainClaim(_id, DomainOperations.All)]).Value);

    private async Task<IKey> OpenAsync(IVaultGrid client, TlsIdentity identity) =>
        (await new KeyDirectory(client, identity, new(Real.Ceremony.Trusted()), TimeProvider.System).OpenAsync($"{_id}", Cancel)).Value;

    private void Serve(Domain domain) => Relay.Change($"GET /domains/{_id}", status => status["document"] = Hex.Encode(domain.ToBytes()));
}

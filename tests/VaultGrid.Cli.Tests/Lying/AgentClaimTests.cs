using VaultGrid.Agent;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The relay lies to the core of <c>vaultgrid agent</c>, on which all its front ends stand.</summary>
public sealed class AgentClaimTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Treasury = "1/treasury";

    [Fact]
    public async Task Agent_does_not_offer_a_public_key_that_the_relay_substitutes()
    {
        using var client = Connect();
        Relay.Substitute("GET /clusters/1/keys/treasury/accounts", "/clusters/1", "/clusters/2");
        await using AgentCore fooled = Start(client, isPinned: false),
            pinned = Start(client);

        var (theirs, ours) = (await KeyAsync(fooled), await KeyAsync(pinned));

        Assert.Equal(await PublicKeyAsync(2, ours.Path), theirs.PublicKey!.Bytes.ToArray());
        Assert.Equal(await PublicKeyAsync(1, ours.Path), ours.PublicKey!.Bytes.ToArray());
    }

    [Fact]
    public async Task Agent_does_not_offer_a_key_under_a_forged_policy()
    {
        using var client = Connect();
        var lax = Real.DefaultPolicy(KeyId.Parse("treasury")) with { Quorum = 1 };
        Relay.Change("GET /clusters/1/keys/treasury", key =>
            (key["policy"], key["policyDocument"]) = (lax.Hash().ToString(), Hex.Encode(lax.ToUtf8()))
        );
        await using var core = Start(client);

        Assert.Equal(RefusalCode.GridUnverified, (await core.Keys.FindAsync(Treasury, Cancel)).Refusal?.Code);
        Assert.Empty((await core.Keys.ListAsync(Cancel)).Value.All);
    }

    [Fact]
    public async Task Agent_does_not_pass_on_the_signature_of_another_request()
    {
        using var client = Connect();
        await using var core = Start(client);
        var (first, second) = (await ApprovedAsync(core, 1), await ApprovedAsync(core, 2));
        Assert.IsType<SignResult.Signed>((await SignAsync(core, 1)).Value);

        Relay.Answer($"POST /requests/{second}/execute", Relay.Last($"POST /requests/{first}/execute"));

        Assert.Equal(RefusalCode.EnclaveFault, (await SignAsync(core, 2)).Refusal?.Code);
    }

    [Fact]
    public async Task Relay_cannot_make_the_agent_file_a_call_twice()
    {
        using var client = Connect();
        await using var core = Start(client);
        var id = await ApprovedAsync(core, 3);

        foreach (var code in (RefusalCode[])[RefusalCode.RequestUnknown, RefusalCode.RequestExpired, RefusalCode.PolicySuperseded])
        {
            Relay.Withhold($"GET /requests/{id}", code);
            Assert.Equal(code, (await SignAsync(core, 3)).Refusal?.Code);
            BeHonest();
        }

        Assert.IsType<SignResult.Signed>((await SignAsync(core, 3)).Value);
    }

    [Fact]
    public async Task Request_that_the_grid_has_lost_is_filed_again_under_its_id()
    {
        using var client = Connect();
        await using var core = Start(client);
        var other = await ApprovedAsync(core, 4);
        Relay.Replay("POST /requests");
        var lost = (SignResult.AwaitingApproval)(await SignAsync(core, 5)).Value;
        BeHonest();
        Assert.NotEqual(other, lost.Id);
        Assert.Equal(RefusalCode.RequestUnknown, (await Real.Client.GetRequestAsync(RequestId.Parse(lost.Id), Cancel)).Refusal?.Code);

        Assert.Equal(lost.Id, await ApprovedAsync(core, 5));

        Assert.IsType<SignResult.Signed>((await SignAsync(core, 5)).Value);
    }

    private static async Task<AgentKey> KeyAsync(AgentCore core) => (await core.Keys.FindAsync(Treasury, Cancel)).Value;

    private static async Task<Outcome<SignResult>> SignAsync(AgentCore core, byte number)
    {
        var key = await KeyAsync(core);
        var input = new SignInput(SigningAlgorithm.EcdsaSecp256k1, Hash256.Sha256([number]).ToArray()) { Path = key.Path };
        return await core.SignAsync(key, input, "test", Cancel);
    }

    private async Task<string> ApprovedAsync(AgentCore core, byte number)
    {
        var id = RequestId.Parse(Assert.IsType<SignResult.AwaitingApproval>((await SignAsync(core, number)).Value).Id);
        foreach (var approval in await Real.Requests.ApproveFiledAsync(id, 2, Cancel))
            _ = (await Real.Client.ApproveAsync(id, approval, Cancel)).Value;
        return id.ToString();
    }

    private async Task<byte[]> PublicKeyAsync(uint cluster, DerivationPath path) =>
        (await Real.Client.GetAccountAsync(new ClusterId(cluster), KeyId.Parse("treasury"), path, Cancel)).Value.PublicKey.ToArray();

    private VaultGridClient Connect() =>
        VaultGridClient.Create(new() { Address = Relay.Address }, Real.Identity, new(Real.Ceremony.Trusted()), TimeProvider.System).Value;

    private AgentCore Start(IVaultGrid client, bool isPinned = true)
    {
        var settings = new AgentSettings
        {
            StateDirectory = User.PathOf($"state-{isPinned}"),
            Offers = [new(KeyReference.Parse(Treasury).Value)],
        };
        var pins = isPinned ? GridPins.Open(User.Environment[GridPins.Variable]).Value : null;
        return new AgentCore(client, Real.Identity, new(Real.Ceremony.Trusted()), pins, settings, TimeProvider.System, _ => { });
    }
}

using VaultGrid.Agent;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying.Sites;

/// <summary>The SDK and the agent go to the next site when one is down, slow or wrong.</summary>
public sealed class FailoverTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Sign = "POST /shared-keys/*/sign";
    private const string Evaluate = "POST /shared-keys/*/evaluate";

    private static readonly SignInput Hello = new(SigningAlgorithm.Ed25519, "hello"u8.ToArray());

    [Fact]
    public async Task Key_opens_and_signs_while_the_home_site_is_down()
    {
        await using var sites = await FourSites.StartAsync(Real);
        await sites.KeyAsync("anywhere", KeyKind.Ed25519);
        sites.Stop(0);
        var client = sites.Connect();

        var key = (await sites.Directory(client, GridPins.Open(User.PathOf("pins.json")).Value).OpenAsync("anywhere", Cancel)).Value;

        Assert.Null((await key.SignAsync(Hello, Authorisation.OwnCall, Cancel)).Refusal);
        Assert.Equal("grid.unavailable", client.Sites.Standings[0].Reason);
    }

    [Fact]
    public async Task Next_site_is_asked_beside_a_slow_one()
    {
        await using var sites = await FourSites.StartAsync(Real);
        var key = await sites.KeyAsync("anywhere", KeyKind.Ed25519);
        var client = sites.Connect(TimeSpan.FromMilliseconds(300));
        sites.Stall(0, Sign);

        Assert.Null((await SignAsync(client, key).WaitAsync(TimeSpan.FromMinutes(1), Cancel)).Refusal);
        Assert.Equal(1, client.Sites.Standings[0].Failures);
    }

    [Fact]
    public async Task Site_that_gave_a_false_signature_is_asked_last()
    {
        await using var sites = await FourSites.StartAsync(Real);
        var (key, client) = (await sites.KeyAsync("anywhere", KeyKind.Ed25519), sites.Connect());
        sites[0].Change(Sign, answer => answer["signature"] = Hex.Encode(new byte[64]));

        Assert.Null((await SignAsync(client, key)).Refusal);

        Assert.Equal(["enclave.fault", null, null, null], client.Sites.Standings.Select(site => site.Reason));
        Assert.Null((await SignAsync(client, key)).Refusal);
        Assert.Equal((1, 2), (sites.Passed(0, "/sign"), sites.Passed(1, "/sign")));
    }

    [Theory]
    [InlineData(RefusalCode.CallDenied)]
    [InlineData(RefusalCode.KeyUnknown)]
    [InlineData(RefusalCode.CallerUnauthenticated)]
    public async Task Refusal_of_the_first_site_does_not_end_a_call(RefusalCode lie)
    {
        await using var sites = await FourSites.StartAsync(Real);
        var key = await sites.KeyAsync("anywhere", KeyKind.Ed25519);
        sites[0].Withhold(Sign, lie);

        Assert.Null((await SignAsync(sites.Connect(), key)).Refusal);
        sites.BeHonest(0);
    }

    [Fact]
    public async Task Refusal_of_one_site_does_not_end_a_call_that_the_others_ask_to_repeat()
    {
        await using var sites = await FourSites.StartAsync(Real);
        var key = await sites.KeyAsync("anywhere", KeyKind.Ed25519);
        sites[0].Withhold(Sign, RefusalCode.CallDenied);
        var calls = 0;
        foreach (var site in (LyingRelay[])[sites[1], sites[2], sites[3]])
            site.On(Sign, async call => ++calls <= 3 ? RelayAnswer.Refused(RefusalCode.GridOverloaded, 503) : await site.PassAsync(call));

        Assert.Null((await SignAsync(sites.Connect(), key)).Refusal);
    }

    [Fact]
    public async Task Refusal_that_two_sites_give_ends_the_call()
    {
        await using var sites = await FourSites.StartAsync(Real);
        var (key, client) = (await sites.KeyAsync("anywhere", KeyKind.Ed25519), sites.Connect());

        Assert.Equal(RefusalCode.PolicyPath, (await SignAsync(client, key, "m/1/2/3")).Refusal?.Code);

        Assert.Equal([1, 1, 0, 0], Enumerable.Range(0, 4).Select(site => sites.Passed(site, "/sign")));
        Assert.All(client.Sites.Standings, site => Assert.Equal(0, site.Failures));
    }

    [Fact]
    public async Task False_evaluations_give_no_ciphertext_and_no_plaintext()
    {
        await using var sites = await FourSites.StartAsync(Real);
        var key = await sites.KeyAsync("anywhere-dise", KeyKind.Dise);
        using SecretBytes message = SecretBytes.Take(Hello.Data.ToArray()),
            other = SecretBytes.Random(32);
        _ = (await Caller(sites.Connect()).EncryptAsync(key, other, Cancel)).Value;
        sites[0].Replay(Evaluate);
        var (encrypting, decrypting) = (sites.Connect(), sites.Connect());

        var ciphertext = (await Caller(encrypting).EncryptAsync(key, message, Cancel)).Value.Value;
        using var opened = (await Caller(decrypting).DecryptAsync(key, ciphertext, Cancel)).Value.Value;

        var plain = new byte[opened.Length];
        opened.CopyTo(plain);
        Assert.Equal(Hello.Data.ToArray(), plain);
        Assert.Equal((1, 1), (encrypting.Sites.Standings[0].Failures, decrypting.Sites.Standings[0].Failures));
    }

    [Fact]
    public async Task Silent_site_does_not_hold_back_the_news_of_another_version()
    {
        await using var sites = await FourSites.StartAsync(Real);
        var key = await sites.KeyAsync("anywhere-dise", KeyKind.Dise);
        using var message = SecretBytes.Random(32);
        sites.Stall(0, Evaluate);
        foreach (var site in (LyingRelay[])[sites[1], sites[2], sites[3]])
            site.Change(Evaluate, answer =>
            {
                foreach (var evaluation in answer["evaluations"]!.AsArray())
                    evaluation!["version"] = key.Key.ToString();
            });

        var encrypting = Caller(sites.Connect(TimeSpan.FromMilliseconds(300))).EncryptAsync(key, message, Cancel);

        Assert.Equal(RefusalCode.StateConflict, (await encrypting.WaitAsync(TimeSpan.FromMinutes(1), Cancel)).Refusal?.Code);
    }

    [Fact]
    public async Task Policy_that_one_site_forges_is_not_taken()
    {
        await using var sites = await FourSites.StartAsync(Real);
        var key = await sites.KeyAsync("anywhere", KeyKind.Ed25519);
        var (real, forged) = (Hex.Encode(key.Policy.ToUtf8())[2..], Hex.Encode((key.Policy with { Quorum = 1 }).ToUtf8())[2..]);
        sites[0]
            .Change("GET /shared-keys/*/evidence", answer =>
                answer["evidence"] = ((string)answer["evidence"]!).Replace(real, forged, StringComparison.Ordinal)
            );
        var believing = sites.Directory(sites.ConnectTo(0));
        Assert.Equal(1, (await believing.OpenAsync(new KeyReference.Shared(key.Key), Cancel)).Value.Description.Policy!.Quorum);

        var opened = (await sites.Directory(sites.Connect()).OpenAsync(new KeyReference.Shared(key.Key), Cancel)).Value;

        Assert.Equal(key.Policy.Hash(), opened.Description.Policy!.Hash());
    }

    [Fact]
    public async Task What_stays_with_the_home_site_is_sent_to_no_other()
    {
        await using var sites = await FourSites.StartAsync(Real);
        sites.Stop(0);
        var client = sites.Connect();

        var report = await client.Sites.AnyAsync(cancel => client.GetKeyAsync(new ClusterId(1), KeyId.Parse("treasury"), cancel), Cancel);
        var opened = await sites.Directory(client).OpenAsync("1/treasury", Cancel);

        Assert.Equal((RefusalCode.GridUnavailable, RefusalCode.GridUnavailable), (report.Refusal?.Code, opened.Refusal?.Code));
        Assert.Equal(0, Enumerable.Range(1, 3).Sum(site => sites.Passed(site, "/treasury")));
    }

    [Fact]
    public async Task Agent_signs_while_the_home_site_is_down()
    {
        await using var sites = await FourSites.StartAsync(Real);
        await sites.KeyAsync("anywhere", KeyKind.Ed25519);
        sites.Stop(0);
        var settings = new AgentSettings { StateDirectory = User.PathOf("state"), Offers = [new(KeyReference.Parse("anywhere").Value)] };
        var (known, pins) = (new KnownAuthorities(Real.Ceremony.Trusted()), GridPins.Open(User.PathOf("pins.json")).Value);
        await using var core = new AgentCore(sites.Connect(), Real.Identity, known, pins, settings, TimeProvider.System, _ => { });

        var key = (await core.Keys.FindAsync("anywhere", Cancel)).Value;

        Assert.IsType<SignResult.Signed>((await core.SignAsync(key, Hello with { Path = key.Path }, "test", Cancel)).Value);
    }

    [Fact]
    public async Task Agent_keeps_the_home_site_s_own_keys_while_it_is_away()
    {
        await using var sites = await FourSites.StartAsync(Real);
        var settings = new AgentSettings { StateDirectory = User.PathOf("state"), Offers = [new(KeyReference.Parse("1/treasury").Value)] };
        var known = new KnownAuthorities(Real.Ceremony.Trusted());
        await using var core = new AgentCore(sites.Connect(), Real.Identity, known, null, settings, TimeProvider.System, _ => { });
        Assert.Single((await core.Keys.ListAsync(Cancel)).Value.All);

        sites[0].Withhold("*", RefusalCode.GridUnavailable, 503);

        Assert.Single((await core.Keys.RefreshAsync(Cancel)).Value.All);
    }

    private SharedKeyCaller Caller(VaultGridClient client) =>
        new(client.SharedKeys, Real.Identity, new(Real.Ceremony.Trusted()), TimeProvider.System);

    private Task<Outcome<MessageSignatureStatus>> SignAsync(VaultGridClient client, VerifiedKey key, string path = "m")
    {
        var message = new SigningSubject.Message(SigningAlgorithm.Ed25519, Hello.Data, null);
        return Caller(client).SignAsync(key, new SignParameters(message, DerivationPath.Parse(path).Value), Cancel);
    }
}

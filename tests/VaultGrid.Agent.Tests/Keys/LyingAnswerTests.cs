namespace VaultGrid.Agent.Tests;

/// <summary>Lies that take two steps: each answer would be in order by itself.</summary>
public sealed class LyingAnswerTests(AgentGrid grid)
{
    private static readonly SigningAlgorithm[] Digests = [SigningAlgorithm.EcdsaSecp256k1];
    private static readonly Refusal Failure = new(RefusalCode.InputMalformed, "says the lying relay");

    [Fact]
    public async Task Relay_cannot_give_an_open_key_the_name_of_another()
    {
        var reference = await grid.CopyAsync(grid.Attended("lies-cold", Digests, "m/0"));
        var (other, isLying) = (KeyId.Parse("lies-hot"), false);
        var relay = Interposed.Answering<IVaultGrid, KeyStatus>(grid.Client, nameof(IVaultGrid.GetKeyAsync), answer =>
            isLying ? answer.Value with { KeyId = other } : answer
        );
        await using var core = grid.NewCore(settings => settings with { Offers = [new(reference)] }, relay);
        var key = Assert.Single((await core.Keys.ListAsync(Cancel).Must()).All);

        // Filing a request reads the key again.
        isLying = true;
        var outcome = await SignAsync(core, key);

        Assert.Equal(reference, key.Description.Reference);
        Refused(RefusalCode.GridUnverified, outcome);
    }

    [Fact]
    public async Task Relay_cannot_get_a_second_request_by_denying_the_first()
    {
        var reference = await grid.CopyAsync(grid.Attended("lies-denied", Digests, "m/0"));
        var filed = new List<RequestStatus>();
        var relay = Interposed.Answering<IVaultGrid, RequestStatus>(grid.Client, nameof(IVaultGrid.SubmitAsync), answer =>
        {
            filed.Add(answer.Value);
            return filed.Count == 1 ? Failure : answer;
        });
        await using var core = grid.NewCore(settings => settings with { Offers = [new(reference)] }, relay);
        var key = Assert.Single((await core.Keys.ListAsync(Cancel).Must()).All);
        Refused(Failure.Code, await SignAsync(core, key));

        var repeated = await SignAsync(core, key).Pending();

        Assert.Equal($"{Assert.Single(filed).RequestId}", repeated.Id);
    }

    [Fact]
    public async Task Relay_cannot_bring_back_an_older_revision_of_a_Domain()
    {
        var reference = (KeyReference.OfDomain)await grid.DomainAsync(MasterKeyKind.Aes256);
        var old = await grid.Client.Trusts.GetDomainAsync(reference.Id, Cancel).Must();
        _ = await grid.Domains.RotateAsync(await grid.Domains.GetAsync(reference.Id, Cancel).Must(), newMaster: true, 0, Cancel).Must();
        var (isHidden, isOld) = (false, false);
        var trusts = Interposed.Answering<ITrustGrid, DomainStatus>(grid.Client.Trusts, nameof(ITrustGrid.GetDomainAsync), answer =>
            isOld ? old : answer
        );
        trusts = Interposed.Answering<ITrustGrid, Page<DomainStatus>>(trusts, nameof(ITrustGrid.ListDomainsAsync), answer =>
            isHidden ? new Page<DomainStatus>([], null) : answer
        );
        var relay = Interposed.Changing<IVaultGrid, ITrustGrid>(grid.Client, $"get_{nameof(IVaultGrid.Trusts)}", _ => trusts);
        await using var core = grid.NewCore(settings => settings with { Offers = [new(reference)] }, relay);
        var key = Assert.Single((await core.Keys.ListAsync(Cancel).Must()).All);
        using var secret = SecretBytes.Random(32);

        // A refused call makes the handle read its Domain again. An envelope has a version and a length before the file's header.
        isOld = true;
        var damaged = await key.Handle.EncryptAsync(secret, default, Cancel).Must();
        damaged[5 + FileHeader.Length - 1] ^= 1;
        Refused(RefusalCode.InputMalformed, await key.Handle.DecryptAsync(damaged, default, Cancel));
        var later = await key.Handle.EncryptAsync(secret, default, Cancel).Must();

        isHidden = true;
        Assert.Empty((await core.Keys.RefreshAsync(Cancel).Must()).All);
        isHidden = false;
        var found = await core.Keys.FindAsync(reference.ToString(), Cancel);

        var master = FileHeader.Parse(later.AsSpan(5, FileHeader.Length)).Value.MasterVersion;
        Assert.Equal((2u, (RefusalCode?)RefusalCode.StateStale), (master, found.Refusal?.Code));
    }

    [Fact]
    public async Task Name_in_a_cluster_means_only_a_key_that_this_cluster_confirmed()
    {
        var name = KeyId.Parse("lies-joint");
        _ = await grid.DealAsync(grid.Attended(name.ToString(), Digests, "m/0"));
        var inSecond = new KeyReference.Named(name, new ClusterId(2));

        // It is listed, opened and stated in cluster 1.
        await using var core = grid.NewCore(settings => settings with { Offers = [new(inSecond)] });
        var key = Assert.Single((await core.Keys.ListAsync(Cancel).Must()).All);

        var pins = core.Verifier!.Pins.Current;
        Assert.Contains(pins.For(new ClusterId(2)).Keys, pin => pin.Key == key.Description.Birth);
        var unconfirmed = new GridPins(pins.With(pins.For(new ClusterId(2)) with { Keys = [] }));
        var names = new KeyNames([], new GridVerifier(grid.Client, unconfirmed, new(grid.Local.Ceremony.Trusted()), TimeProvider.System));
        Assert.False(names.Means(inSecond, key.Description));
        Assert.True(names.Means(new KeyReference.Named(name, new ClusterId(1)), key.Description));
    }

    private static Task<Outcome<SignResult>> SignAsync(AgentCore core, AgentKey key) =>
        core.SignAsync(key, new SignInput(SigningAlgorithm.EcdsaSecp256k1, new byte[32]) { Path = key.Path }, "a test", Cancel);
}

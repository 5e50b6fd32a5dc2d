namespace VaultGrid.Dpk.Tests;

public sealed class ReadingTests(Site site) : IClassFixture<Site>
{
    [Fact]
    public async Task Light_and_full_reading_find_the_same_of_every_standing()
    {
        var (gateway, revoked, sensor) = (await site.ListedAsync(), await site.ListedAsync(), DeviceId.NewUuid());
        await site.Registry.RegisterAsync(gateway, sensor);
        await site.DoAsync(site.Owner.Address, site.Contract.RevokeClient(revoked.Id));
        using var full = new KeyRegistry(site.Network with { Nodes = [site.Chain.Url], Reading = RegistryReading.Full });
        foreach (var (id, standing) in new[] { DeviceId.NewUuid(), gateway.Id, sensor, revoked.Id }.Zip(Enum.GetValues<Standing>()))
        {
            var entry = (await full.EntryAsync(id)).Value;
            Assert.Equal((standing, entry), (entry.Standing, (await gateway.Registry.RefreshAsync(id)).Value));
        }
    }

    [Theory, InlineData(RegistryReading.Light), InlineData(RegistryReading.Full)]
    public async Task A_wrong_chain_or_contract_is_named(RegistryReading reading)
    {
        using var otherChain = new KeyRegistry(site.Network with { Reading = reading, ChainId = 1 });
        using var noContract = new KeyRegistry(site.Network with { Reading = reading, Contract = site.Owner.Address });
        Refused(RefusalCode.ChainMismatch, await otherChain.LookupAsync(DeviceId.NewUuid()));
        Refused(RefusalCode.ChainUnknown, await noContract.LookupAsync(DeviceId.NewUuid()));
    }

    [Fact]
    public async Task A_provider_that_serves_the_state_before_a_revocation_is_passed_over_or_refused()
    {
        var device = await site.ListedAsync();
        var before = (await site.Chain.Client.HeaderAsync()).Value;
        await site.DoAsync(site.Owner.Address, site.Contract.RevokeClient(device.Id));
        var now = (await site.Chain.Client.HeaderAsync()).Value;
        await using var liar = await NodeProxy.StartAsync(site.Chain.Url);
        liar.On("eth_getProof", call =>
        {
            call.Parameters[2] = $"0x{before.Number:x}";
            return call.PassAsync();
        });

        Refused(RefusalCode.DpkRevoked, await LookupAsync([liar.Url, site.Chain.Url], null));
        Refused(RefusalCode.ChainProof, await LookupAsync([liar.Url], new(now.Number, now.Hash)));
        Refused(RefusalCode.ChainProof, await LookupAsync([site.Chain.Url], new(before.Number, now.Hash)));
        Assert.Equal(device.PublicKey, (await LookupAsync([site.Chain.Url], new(before.Number, before.Hash))).Value);

        async Task<Outcome<DevicePublicKey>> LookupAsync(Uri[] nodes, Checkpoint? checkpoint)
        {
            using var registry = new KeyRegistry(site.Network with { Nodes = nodes, Checkpoint = checkpoint });
            return await registry.LookupAsync(device.Id);
        }
    }

    [Fact]
    public async Task A_node_that_falls_behind_brings_back_no_key_whose_revocation_was_seen()
    {
        var (time, device) = (new ManualTime(), await site.ListedAsync());
        await using var node = await NodeProxy.StartAsync(site.Chain.Url);
        using var registry = new KeyRegistry(site.Network with { Nodes = [node.Url], Reading = RegistryReading.Full }, time);
        var listed = (await site.Chain.Client.CallAsync(site.Contract.Call("getClient(string)", device.Id.ToString()))).Value;
        await site.DoAsync(site.Owner.Address, site.Contract.RevokeClient(device.Id));
        Refused(RefusalCode.DpkRevoked, await registry.LookupAsync(device.Id));

        node.Lie("eth_call", _ => Hex.Encode(listed));
        Refused(RefusalCode.DpkRevoked, await registry.LookupAsync(device.Id));

        // What lasts is a reorganisation.
        time.Advance(TimeSpan.FromMinutes(10));
        Assert.Equal(device.PublicKey, (await registry.LookupAsync(device.Id)).Value);
    }

    [Fact]
    public async Task An_old_header_is_refused_although_the_nodes_agree_on_it()
    {
        var device = await site.ListedAsync();
        var time = new ManualTime((await site.Chain.Client.HeaderAsync()).Value.Time.AddSeconds(600));
        using var registry = new KeyRegistry(site.Network with { MaxBlockAgeSeconds = 600 }, time);
        Assert.Null((await registry.RefreshAsync(device.Id)).Refusal);
        time.Advance(TimeSpan.FromSeconds(1));
        Refused(RefusalCode.ChainUnavailable, await registry.RefreshAsync(device.Id));
    }

    [Fact]
    public async Task A_new_device_is_found_at_once_and_a_revocation_when_the_cache_runs_out()
    {
        var (time, device) = (new ManualTime(), site.Registry.Install());
        using var registry = new KeyRegistry(site.Network, time);
        Refused(RefusalCode.DpkUnknown, await registry.LookupAsync(device.Id));
        await site.Registry.RegisterAsync(device);
        Assert.Null((await registry.LookupAsync(device.Id)).Refusal);

        _ = (await device.Entry.RevokeAsync(device.Id)).Value;
        time.Advance(TimeSpan.FromSeconds(59));
        Assert.Null((await registry.LookupAsync(device.Id)).Refusal);
        time.Advance(TimeSpan.FromSeconds(1));
        Refused(RefusalCode.DpkRevoked, await registry.LookupAsync(device.Id));
    }

    [Fact]
    public async Task A_certificate_counts_only_where_the_authorities_and_the_registry_both_say_so()
    {
        await using var grid = LocalVaultGrid.Prepare(new LocalGridOptions { Nodes = 1 }, TimeProvider.System);
        var (ca, holder) = (grid.Ceremony, Model.Certificates.CertificateIdentity.Client("pump").Value);
        var (genuine, rogue) = (ca.Certify(holder).Certificate, ca.Certify(holder).Certificate);
        var device = site.Registry.Install(DeviceId.OfHolder(holder, ca.Root), genuine.Key);
        Assert.Equal((false, null, RefusalCode.DpkUnknown), await VerdictAsync(genuine));

        await site.Registry.RegisterAsync(device);
        Assert.Equal((true, null, null), await VerdictAsync(genuine));
        Assert.Equal((false, null, RefusalCode.DpkReplaced), await VerdictAsync(rogue));
        _ = ca.Revoke(holder).Value;
        Assert.Equal((false, RefusalCode.CertificateRevoked, null), await VerdictAsync(genuine));

        async Task<(bool, RefusalCode?, RefusalCode?)> VerdictAsync(Model.Certificates.RoleCertificate certificate)
        {
            var verdict = await device.Registry.VerifyAsync(certificate, ca.Trusted());
            return (verdict.IsAccepted, verdict.ByAuthorities?.Code, verdict.ByRegistry?.Code);
        }
    }
}

using VaultGrid.Chain.Evm;

namespace VaultGrid.Dpk.Tests;

public sealed class LostGatewayTests(Site site) : IClassFixture<Site>
{
    private LocalRegistry Registry => site.Registry;

    [Fact]
    public async Task Devices_of_a_revoked_gateway_go_only_to_its_named_successor()
    {
        var (lost, successor, server) = (await site.ListedAsync(), await site.ListedAsync(), await site.ListedAsync());
        var (sensor, stolen) = (DeviceId.NewUuid(), DeviceId.NewUuid());
        var early = await Registry.TokenAsync(successor, sensor);
        await Registry.RegisterAsync(await Registry.RegisterAsync(lost, sensor), stolen);
        _ = (await lost.Entry.RotateAsync()).Value;
        Assert.Equal((Standing.Delegated, 1ul), await StandingAsync(site.Network, sensor));
        _ = (await server.Registry.EntryAsync(sensor)).Value;

        await site.DoAsync(site.Owner.Address, site.Contract.RevokeClient(lost.Id));
        Assert.Equal((Standing.Revoked, 2ul), await StandingAsync(site.Network, sensor));
        Assert.Contains("--reinstate GATEWAY=WALLET", Refused(RefusalCode.DpkRevoked, await Registry.ApplyAsync(successor, sensor)));
        Refused(RefusalCode.DpkReplayed, await successor.Entry.RegisterAsync(early));

        // The owner can keep a freed device from the successor; the lost gateway's thief can't.
        Refused(
            RefusalCode.ChainReverted,
            await site.Chain.Client.CallAsync(site.Contract.RevokeClient(sensor) with { From = lost.Wallet })
        );
        await site.DoAsync(site.Owner.Address, site.Contract.RevokeClient(stolen));
        Assert.Equal((Standing.Revoked, 3ul), await StandingAsync(site.Network, stolen));

        await site.ManageAsync(options => options with { Reinstated = [(lost.Id, successor.Wallet), (lost.Id, lost.Wallet)] });
        Refused(RefusalCode.DpkRevoked, await Registry.ApplyAsync(successor, stolen));
        Refused(RefusalCode.DpkRevoked, await Registry.ApplyAsync(server, sensor));
        Refused(RefusalCode.DpkRevoked, await Registry.ApplyAsync(lost, sensor));
        await Registry.RegisterAsync(successor, sensor);
        Assert.Equal((Standing.Delegated, 3ul), await StandingAsync(site.Network, sensor));

        // The server still has the old delegation cached.
        var (ticket, _) = (await successor.Tickets.IssueAsync(sensor, server.Id)).Value;
        Assert.Equal(sensor, (await server.Tickets.RedeemAsync(ticket)).Value.Peer);
    }

    [Fact]
    public async Task Gateway_that_is_listed_again_with_its_old_wallet_gets_no_device_back()
    {
        var (gateway, server, sensor) = (await site.ListedAsync(), await site.ListedAsync(), DeviceId.NewUuid());
        await Registry.RegisterAsync(gateway, sensor);
        await site.DoAsync(site.Owner.Address, site.Contract.RevokeClient(gateway.Id));
        var token = DeviceId.NewUuid().Hash;
        await site.DoAsync(site.Owner.Address, site.Contract.FundClient(token, gateway.Id, gateway.Wallet, 0, 0));
        await site.DoAsync(gateway.Wallet, site.Contract.AddClient(gateway.Id, gateway.PublicKey, token));
        await site.DoAsync(site.Owner.Address, site.Contract.ApproveClient(token, gateway.Id, gateway.PublicKey.Hash));

        var ticket = Ticket.Issue(site.Network, gateway.Id, gateway.Keys, sensor, server.Id, server.PublicKey, server.Now).Ticket;
        Refused(RefusalCode.DpkGateway, await server.Tickets.RedeemAsync(ticket));

        var next = DeviceId.NewUuid();
        await Registry.RegisterAsync(gateway, next);
        Assert.Equal((Standing.Delegated, 1ul), await StandingAsync(site.Network, next));
    }

    [Fact]
    public async Task Registry_of_release_0_2_0_frees_a_device_by_a_revocation_of_its_own()
    {
        await using var old = new LocalRegistry(site.Chain, Directory.CreateDirectory(Path.Combine(site.Folder, "released")).FullName);
        await DeployReleasedAsync(old);
        await old.ManageAsync(site.Owner, old.NewMachine());
        var (lost, successor, sensor) = (
            await old.RegisterAsync(old.Install()),
            await old.RegisterAsync(old.Install()),
            DeviceId.NewUuid()
        );
        await old.RegisterAsync(lost, sensor);
        Assert.Null((await lost.Tickets.IssueAsync(sensor, successor.Id)).Refusal);

        await site.DoAsync(site.Owner.Address, lost.Registry.Contract.RevokeClient(lost.Id));
        Assert.Equal((Standing.Delegated, 1ul), await StandingAsync(old.Network, sensor));
        Assert.Contains("the device itself if 0.2.0", Refused(RefusalCode.DpkTaken, await old.ApplyAsync(successor, sensor)));

        await site.DoAsync(site.Owner.Address, lost.Registry.Contract.RevokeClient(sensor));
        await old.ManageAsync(site.Owner, old.NewMachine() with { Reinstated = [(sensor, successor.Wallet)] });
        await old.RegisterAsync(successor, sensor);
        Assert.Null((await successor.Tickets.IssueAsync(sensor, successor.Id)).Refusal);
    }

    // Light and full reading must agree on it.
    private async Task<(Standing, ulong)> StandingAsync(DpkNetwork network, DeviceId id)
    {
        using var light = new KeyRegistry(network);
        using var full = new KeyRegistry(network with { Nodes = [site.Chain.Url], Reading = RegistryReading.Full });
        var entry = (await full.EntryAsync(id)).Value;
        Assert.Equal(entry, (await light.EntryAsync(id)).Value);
        return (entry.Standing, entry.Version);
    }

    private async Task DeployReleasedAsync(LocalRegistry registry)
    {
        var code = await File.ReadAllTextAsync(Repository.PathOf("tests", "VaultGrid.Dpk.Tests", "KeyRegistry-0.2.0.bin"));
        using var founder = new Founder(Path.Combine(site.Folder, "released", "founder.key"));
        await site.Chain.FundAsync(founder.Address, EtherAmount.WeiPerEther);
        await site.DoAsync(
            founder.Address,
            new EvmCall(null, (byte[])[.. Convert.FromHexString(code.Trim()), .. Abi.Encode(site.Owner.Address)])
        );
        Assert.NotEmpty((await site.Chain.Client.CodeAsync(registry.Network.Contract)).Value);
    }
}

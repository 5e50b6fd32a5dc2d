using System.Net;
using System.Text.Json;

namespace VaultGrid.Dpk.Tests;

public sealed class ModuleTests(Site site) : IClassFixture<Site>
{
    [Fact]
    public async Task Two_devices_agree_on_a_key_and_speak_TLS_over_the_same_connection()
    {
        var (client, server) = (await site.ListedAsync(), await site.ListedAsync());
        var (near, far) = await PairAsync();
        var responding = server.RespondAsync(far, InTime);
        using var key = (await client.InitiateAsync(near, server.Id, InTime)).Value;
        Assert.Equal(client.Id, (await responding).Value);

        var accepting = server.AcceptTlsAsync(far, InTime);
        await using var calling = await key.ConnectAsync(near, InTime);
        await using var called = (await accepting).Stream;
        Assert.Equal(client.Id, (await accepting).Peer);
        Assert.Equal(HexOf(key.SrtpMaster(sending: true)), HexOf(server.FindKey(key.Identity)!.SrtpMaster(sending: false)));
        Assert.NotEqual(HexOf(key.SrtpMaster(sending: true)), HexOf(key.SrtpMaster(sending: false)));
    }

    [Fact]
    public async Task An_independent_implementation_arrives_at_the_same_keys_in_both_roles()
    {
        var (module, script, sensor) = (await site.ListedAsync(), await site.ListedAsync(), DeviceId.NewUuid());
        var token = await site.Registry.TokenAsync(module, sensor);
        _ = (await module.Entry.RegisterAsync(token)).Value;
        var (ticket, ticketKey) = (await module.Tickets.IssueAsync(sensor, script.Id)).Value;
        using var listener = Listening();
        var talking = TalkAsync();
        var result = await NodeScripts
            .RunAsync(
                "dpk.mjs",
                JsonSerializer.Serialize(
                    new
                    {
                        chainId = site.Network.ChainId,
                        contract = $"{site.Network.Contract}",
                        port = ((IPEndPoint)listener.LocalEndpoint).Port,
                        ticket = $"{ticket}",
                        token = $"{token}",
                        self = $"{script.Id}",
                        ownKey = Hex.Encode(script.PublicKey.ToBytes()),
                        scalars = HexOf(script.Keys.Export()),
                        peer = $"{module.Id}",
                        peerKey = Hex.Encode(module.PublicKey.ToBytes()),
                    }
                )
            )
            .WaitAsync(Patience);

        Assert.True(result.ExitCode == 0, result.Error);
        var lines = result.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(
            [
                Told(module.FindKey(lines[0].Split(' ')[0])!, false),
                Told(await talking, true),
                Told(ticketKey, true),
                $"{site.Owner.Address}",
            ],
            lines
        );

        static string Told(PreSharedKey key, bool isInitiator) => $"{key.Identity} {HexOf(key.Key)} {HexOf(key.SrtpMaster(isInitiator))}";

        async Task<PreSharedKey> TalkAsync()
        {
            await using (var first = await listener.NextAsync())
                _ = (await module.RespondAsync(first, InTime)).Value;
            await using var second = await listener.NextAsync();
            return (await module.InitiateAsync(second, script.Id, InTime)).Value;
        }
    }

    [Fact]
    public async Task Strangers_impostors_and_other_protocols_are_refused_by_name_and_the_module_goes_on()
    {
        var (client, server) = (await site.ListedAsync(), await site.ListedAsync());
        await using var listener = server.Listen(AnyPort);
        await using var impostor = site.Registry.Install(server.Id).Listen(AnyPort);
        await using var mute = new DpkListener(AnyPort, Patience, (_, _) => Task.CompletedTask);
        Refused(RefusalCode.DpkUnknown, await site.Registry.Install().AgreeAsync(server.Id, listener.Endpoint));
        Refused(RefusalCode.DpkReplaced, await site.Registry.Install(client.Id).AgreeAsync(server.Id, listener.Endpoint));
        Refused(RefusalCode.DpkReplaced, await client.AgreeAsync(server.Id, impostor.Endpoint));
        Refused(RefusalCode.DpkUnreachable, await client.AgreeAsync(server.Id, mute.Endpoint));
        foreach (
            var (header, code) in new[]
            {
                ("47455420", RefusalCode.FrameVersion),
                ("0101ffff", RefusalCode.FrameTooLarge),
                ("01030000", RefusalCode.FrameMalformed),
            }
        )
        {
            await using var stream = await Endpoints.ConnectAsync(listener.Endpoint, InTime);
            await stream.WriteAsync(Convert.FromHexString(header));
            Refused(code, await stream.ReceiveAsync(InTime));
        }

        Assert.Null((await client.AgreeAsync(server.Id, listener.Endpoint)).Refusal);
    }

    [Fact]
    public async Task Peers_that_have_the_old_key_cached_follow_a_rotation_at_once()
    {
        var (old, caller, callee) = (await site.ListedAsync(), await site.ListedAsync(), await site.ListedAsync());
        foreach (var peer in (DeviceModule[])[caller, callee])
            _ = (await peer.Registry.LookupAsync(old.Id)).Value;
        _ = (await old.Entry.RotateAsync()).Value;
        using var rotated = Reopen(old);
        await using var own = rotated.Listen(AnyPort);
        await using var theirs = callee.Listen(AnyPort);

        Assert.Null((await caller.AgreeAsync(rotated.Id, own.Endpoint)).Refusal);
        Assert.Null((await rotated.AgreeAsync(callee.Id, theirs.Endpoint)).Refusal);
        Refused(RefusalCode.DpkReplaced, await old.AgreeAsync(callee.Id, theirs.Endpoint));
    }

    [Fact]
    public async Task A_ticket_opens_once_at_its_own_server_in_time_and_as_it_was_signed()
    {
        var (gateway, server, sensor) = (await site.ListedAsync(), await site.ListedAsync(), DeviceId.NewUuid());
        await site.Registry.RegisterAsync(gateway, sensor);
        var (ticket, key) = (await gateway.Tickets.IssueAsync(sensor, server.Id)).Value;
        using var late = Reopen(server, new ManualTime(ticket.Expires));
        using var early = Reopen(server, new ManualTime(ticket.Expires.AddHours(-1)));
        Refused(RefusalCode.DpkExpired, await late.Tickets.RedeemAsync(ticket));
        Refused(RefusalCode.DpkExpired, await early.Tickets.RedeemAsync(ticket));
        Refused(RefusalCode.DpkReplayed, await gateway.Tickets.RedeemAsync(ticket));
        Assert.All(Damaged(PrefixedText.Decode("dpk-ticket1.", $"{ticket}").Value), bytes =>
            Assert.False(
                Ticket.Parse(PrefixedText.Encode("dpk-ticket1.", bytes)).Is(out var damaged, out _)
                    && damaged.IsSignedBy(gateway.PublicKey, site.Network)
            )
        );

        var raced = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => server.Tickets.RedeemAsync(Ticket.Parse($"{ticket}\r\n").Value)));
        var redeemed = Assert.Single(raced, outcome => outcome.Refusal is null).Value;
        Assert.Equal((sensor, HexOf(key.Key)), (redeemed.Peer, HexOf(server.FindKey(key.Identity)!.Key)));
        using var restarted = Reopen(server);
        Refused(RefusalCode.DpkReplayed, await restarted.Tickets.RedeemAsync(ticket));
    }

    [Fact]
    public async Task A_gateway_speaks_only_for_the_devices_that_the_registry_gives_it()
    {
        var (gateway, other, server, sensor) = (
            site.Registry.Install(),
            await site.ListedAsync(),
            await site.ListedAsync(),
            DeviceId.NewUuid()
        );
        Refused(RefusalCode.DpkGateway, await gateway.Entry.RegisterAsync(await site.Registry.TokenAsync(gateway, sensor)));
        await site.Registry.RegisterAsync(await site.Registry.RegisterAsync(gateway), sensor);
        Refused(RefusalCode.DpkGateway, await other.Tickets.IssueAsync(sensor, server.Id));
        Refused(RefusalCode.DpkGateway, await RedeemAsync(other.Id, other, sensor));
        Refused(RefusalCode.DpkGateway, await RedeemAsync(gateway.Id, gateway, other.Id));
        Refused(RefusalCode.DpkForged, await RedeemAsync(gateway.Id, other, sensor));

        _ = (await gateway.Entry.RevokeAsync(gateway.Id)).Value;
        var heir = site.Registry.Install(gateway.Id);
        await site.ManageAsync(options => options with { Reinstated = [(heir.Id, heir.Wallet)] });
        await site.Registry.RegisterAsync(heir);
        Refused(RefusalCode.DpkGateway, await RedeemAsync(heir.Id, heir, sensor));

        Task<Outcome<PreSharedKey>> RedeemAsync(DeviceId name, DeviceModule signer, DeviceId device) =>
            server.Tickets.RedeemAsync(
                Ticket.Issue(site.Network, name, signer.Keys, device, server.Id, server.PublicKey, server.Now).Ticket
            );
    }

    [Fact]
    public void Spent_tickets_are_forgotten_once_they_have_long_run_out()
    {
        var device = site.Registry.Install();
        foreach (var now in Enumerable.Range(0, 10).Select(hours => DateTimeOffset.UnixEpoch.AddHours(hours)))
            Assert.True(
                new SpentTickets(device.Folder.Tickets).TrySpend(
                    Ticket.Issue(site.Network, device.Id, device.Keys, device.Id, device.Id, device.PublicKey, now).Ticket,
                    now
                )
            );
        Assert.Equal(2, Directory.GetDirectories(device.Folder.Tickets).Length);
    }

    [Fact]
    public void Keys_are_never_installed_over_and_damage_to_them_is_noticed()
    {
        var device = site.Registry.Install();
        Refused(RefusalCode.StateConflict, DeviceModule.Install(Path.GetDirectoryName(device.Folder.Keys)!, site.Network));
        File.WriteAllBytes(device.Folder.Wallet, Damaged(File.ReadAllBytes(device.Folder.Wallet)).ElementAt(21));
        Assert.Contains("wallet.key is damaged", Assert.Throws<IOException>(() => Reopen(device)).Message);
    }
}

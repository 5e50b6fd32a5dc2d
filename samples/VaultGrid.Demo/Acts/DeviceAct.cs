using System.Net;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Dpk;

namespace VaultGrid.Demo;

/// <summary>Devices of two organisations without a CA in common find each other's keys on a chain, and talk over TLS-PSK.</summary>
internal sealed class DeviceAct(Stage stage, LocalChain chain, LocalRegistry registry)
{
    private static readonly DeviceId Pump = DeviceId.Parse("pump.waterworks.example").Value;

    private Narrator Narrator => stage.Narrator;

    private CancellationToken Cancellation => stage.Cancellation;

    public static async Task PlayAsync(Stage stage)
    {
        stage.Narrator.Act("DPK: devices of two organisations find each other's keys on a blockchain and talk over TLS-PSK");
        var directory = Path.Combine(stage.Grid.Directory, "dpk");
        await using var chain = await LocalChain.StartAsync(directory, null, stage.Cancellation);
        await using var registry = new LocalRegistry(chain, directory);
        await new DeviceAct(stage, chain, registry).PlayAsync();
    }

    private async Task PlayAsync()
    {
        using var names = new LocalNameServer();
        var owner = await registry.CreateOwnerAsync(stage.Grid, KeyId.Parse("dpk"), Cancellation);
        await registry.DeployAsync(owner.Address, Cancellation);
        await registry.ManageAsync(
            owner,
            registry.NewMachine() with
            {
                Fee = EtherAmount.WeiPerEther / 100,
                Control = new() { Resolver = names.Endpoint },
            },
            Cancellation
        );
        Narrator.Done(
            $"the registry is at {registry.Network.Contract}; a key of the vault owns it, and its rules let the key manager list new devices"
        );

        var (controller, pump) = (registry.Install(), registry.Install(Pump));
        var token = await registry.TokenAsync(controller, null, Cancellation);
        _ = Stage.Must(await controller.Entry.RegisterAsync(token, null, Cancellation), "the controller's registration");
        Narrator.Done($"a factory's controller pays the fee, is funded, stores its key and is approved as {controller.Id}");

        var challenge = Stage.Must(await registry.ApplyAsync(pump, null, Cancellation), "the pump's application").Challenge!;
        names.Publish(challenge.Record!, challenge.Value);
        _ = await registry.RegisterAsync(pump, null, Cancellation);
        Narrator.Done($"a waterworks publishes a challenge at {challenge.Record}, and its pump is listed under that domain");

        await using var listener = pump.Listen(new IPEndPoint(IPAddress.Loopback, 0));
        using var key = Stage.Must(await controller.AgreeAsync(Pump, listener.Endpoint, Cancellation), "the handshake");
        Narrator.Done($"each reads the other's key with a Merkle proof, and they agree on the pre-shared key {key.Identity}");
        await TalkAsync(key, pump, "open valve 2");

        await TicketAsync(controller, pump);
        await RefuseAsync(token, listener.Endpoint);
        await LieAsync(controller);
    }

    private async Task TalkAsync(PreSharedKey key, DeviceModule server, string message)
    {
        using var served = server.FindKey(key.Identity) ?? throw new DemonstrationFailedException("the server doesn't have the key");
        using var listening = OpenSslPeer.Server(["-nocert", .. OpenSslPeer.Psk(served.Identity, served.Key)]);
        using var calling = OpenSslPeer.Client(await listening.ListeningAsync(), OpenSslPeer.Psk(key.Identity, key.Key));
        await calling.SayAsync(message);
        var suite = await listening.HearAsync("CIPHER is ");
        _ = await listening.HearAsync(message);
        Narrator.Done($"openssl s_client says '{message}' to openssl s_server with it ({suite})");
    }

    private async Task TicketAsync(DeviceModule gateway, DeviceModule pump)
    {
        var sensor = DeviceId.NewUuid();
        _ = await registry.RegisterAsync(gateway, sensor, Cancellation);
        var issued = Stage.Must(await gateway.Tickets.IssueAsync(sensor, Pump, Cancellation), "a ticket");
        using var key = issued.Key;
        using var redeemed = Stage.Must(await pump.Tickets.RedeemAsync(issued.Ticket, Cancellation), "redeeming the ticket");
        Narrator.Done($"as a gateway, the controller gives a key and a ticket to the sensor {redeemed.Peer}, which reads no chain");
        await TalkAsync(key, pump, "level 81 cm");
    }

    private async Task RefuseAsync(RegistrationToken spent, IPEndPoint pump)
    {
        using var forger = new LocalAccount(SecretBytes.Random(32));
        var (stranger, impostor) = (registry.Install(), registry.Install(spent.Id));
        var forged = (
            await (spent with { Id = stranger.Id, Wallet = stranger.Wallet }).SignAsync(registry.Network, forger, Cancellation)
        ).Value;
        stage.Refused("a forged registration", await stranger.Entry.RegisterAsync(forged, null, Cancellation), RefusalCode.DpkForged);
        stage.Refused("a replayed token", await impostor.Entry.RegisterAsync(spent, null, Cancellation), RefusalCode.DpkReplayed);
        stage.Refused(
            "a replaced key under the controller's name",
            await impostor.AgreeAsync(Pump, pump, Cancellation),
            RefusalCode.DpkReplaced
        );
    }

    // The node is made to serve another key for the pump than its newest header commits to.
    private async Task LieAsync(DeviceModule reader)
    {
        var slot = StorageSlot.Plus(StorageSlot.OfMapping(StorageSlot.At(4), Pump.Hash), 1);
        _ = await chain.CallAsync(
            "anvil_setStorageAt",
            registry.Network.Contract.ToString(),
            slot.ToString(),
            Hash256.Sha256("another key"u8).ToString()
        );
        stage.Refused("a lying chain provider", await reader.Registry.RefreshAsync(Pump, Cancellation), RefusalCode.ChainProof);
    }
}

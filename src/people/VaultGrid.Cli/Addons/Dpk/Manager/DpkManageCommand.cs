using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Dpk;
using VaultGrid.Telemetry;

namespace VaultGrid.Cli.Dpk;

internal sealed class DpkManageCommand : LeafCommand
{
    private readonly Argument<string> _directory = Inputs.Argument("DIR", "A directory with the registry's network.json");
    private readonly OwnerOptions _owner = new();
    private readonly Option<string?> _listen = Inputs.Optional<string?>(
        "--listen IP:PORT",
        "Where devices are answered; [::] is every IPv4 and IPv6 address",
        "[::]:7460"
    );
    private readonly Option<string> _socket = Inputs.Optional(
        "--socket PATH",
        "Where the relay is answered: the relay's setting DpkSocket",
        "dpk.sock"
    );
    private readonly Option<string> _fee = DpkInputs.Ether(
        "--fee",
        "What must be paid for an identity before the identity gets a token",
        "0.01"
    );
    private readonly Option<string> _grant = DpkInputs.Ether(
        "--grant",
        "What a new device's wallet is given to store its key, at most the fee",
        "0.005"
    );
    private readonly Option<string?> _resolver = Inputs.Optional(
        "--resolver IP:PORT",
        "The DNS resolver for proofs of control, instead of the system's"
    );
    private readonly Option<ushort> _port = Inputs.Optional<ushort>(
        "--control-port PORT",
        "The port on which a proof's file is asked for",
        80
    );
    private readonly Option<string[]> _private = Inputs.Optional<string[]>(
        "--private-network CIDR",
        "A network that may be asked for a proof although the network is not public"
    );
    private readonly Option<string[]> _reinstate = Inputs.Optional<string[]>(
        "--reinstate IDENTITY=WALLET",
        "Let this new wallet register a revoked UUID, or the devices of a revoked gateway"
    );
    private readonly Option<bool> _direct = Inputs.Flag(
        "--direct",
        "Send to the network file's blockchain nodes, although the grid's wallet has a chain with this id"
    );
    private readonly MonitorFlags _monitor;

    public DpkManageCommand()
        : base(
            "manage",
            "Run the key manager: issue tokens, fund new devices and approve their keys",
            "vaultgrid dpk manage registry --cluster 1 --key dpk --fee 0.01"
        ) => _monitor = new MonitorFlags(this);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var folder = new RegistryFolder(run.Get(_directory));
        var (network, endpoint) = (DpkInputs.ReadNetwork(folder.Network), run.Endpoint(_listen)!);
        var options = new KeyManagerOptions
        {
            KeyFile = folder.ManagerKey,
            Fee = run.Wei(_fee),
            Grant = run.Wei(_grant),
            Control = new ControlOptions
            {
                Resolver = run.Endpoint(_resolver),
                Port = run.Get(_port),
                PrivateNetworks = [.. run.Get(_private).Select(NetworkOf)],
            },
            Reinstated = [.. run.Get(_reinstate).Select(HeirOf)],
            Log = run.Screen.Progress,
        };
        var socket = await JsonServer.FreeSocketAsync(run.Get(_socket));
        var owner = await _owner.OpenAsync(run);
        var wallet = run.Get(_direct) ? null : await FindWalletAsync(run, network, owner);
        var started = await KeyManager.StartAsync(network, owner, options with { Wallet = wallet }, run.Cancellation);
        using var manager = started.Refusal is { Code: RefusalCode.StateConflict } foreign
            ? throw new CommandEndedException(
                ExitCode.Refused,
                foreign.Code.Name(),
                foreign.Detail,
                "name the owner with --key and --path; a successor signs 'vaultgrid dpk owner accept' first"
            )
            : started.OrEnd();
        await using var devices = manager.Listen(endpoint);
        await using var watch = new ManagerWatch(run, network, owner.Address);
        await watch.StartAsync(options, new MonitorOptions(run.Get(_monitor.Listen), run.Get(_monitor.Collector)));
        var ready = new JsonObject
        {
            ["contract"] = network.Contract.ToString(),
            ["owner"] = owner.Address.ToString(),
            ["account"] = wallet?.Account,
            ["listening"] = endpoint.ToString(),
            ["socket"] = socket,
        };
        return await JsonServer.RunAsync(run, socket, _ => { }, request => AnswerAsync(manager, request), DpkText.Fields(ready));
    }

    private async Task<OwnerWallet?> FindWalletAsync(Invocation run, DpkNetwork network, VaultAccount owner)
    {
        var opened = await _owner.OpenWalletAsync(run, network, owner);
        if (opened.Refusal is not { } refusal || refusal.Code.IsRetriable())
            return opened.OrEnd();
        run.Screen.Progress($"note: sending without the grid's wallet ({refusal.Detail})");
        return null;
    }

    private (DeviceId, EthereumAddress) HeirOf(string text) =>
        text.Split('=') is [var id, var wallet]
            ? (DeviceId.Parse(id).OrUsage(_reinstate), WrittenAddress.ReadEthereum(wallet).OrUsage(_reinstate))
            : throw CommandEndedException.Usage(
                "--reinstate takes IDENTITY=WALLET, with the wallet that 'vaultgrid dpk show' prints on the new device"
            );

    private static IPNetwork NetworkOf(string text) =>
        IPNetwork.TryParse(text, out var network)
            ? network
            : throw CommandEndedException.Usage("--private-network takes a network such as 10.20.0.0/16");

    private static async Task<Outcome<JsonObject>> AnswerAsync(KeyManager manager, JsonRequest request) =>
        request.Route is ["POST", "v1", "dpk", "registrations"]
            ? (
                await manager.RegisterDeviceAsync(
                    new DeviceRegistration(request["identity"] ?? "", request["wallet"] ?? ""),
                    request.Aborted
                )
            ).Then<JsonObject>(status => JsonSerializer.SerializeToNode(status, VaultGridJson.Answers.DeviceRegistrationStatus)!.AsObject())
            : new Refusal(RefusalCode.ResourceUnknown, "the key manager answers POST /v1/dpk/registrations");
}

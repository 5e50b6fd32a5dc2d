using System.Text.Json.Nodes;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

internal sealed class DpkConnectCommand()
    : DeviceCommand("connect", "Agree on a pre-shared key with another device, and print the key", "vaultgrid dpk connect pump.example.com")
{
    private readonly Argument<string> _peer = DpkInputs.Identity("PEER");
    private readonly Option<string?> _address = Inputs.Optional(
        "--address HOST:PORT",
        $"Where the other device's module listens; that device's identity and port {Endpoints.DevicePort} unless given"
    );

    protected override async Task<Report> RunAsync(Invocation run, DeviceModule device)
    {
        var address = run.Get(_address) is { } text ? Endpoints.Parse(text).OrUsage(_address) : null;
        return DpkText.Fields(DpkText.HandOut(await device.AgreeAsync(run.Id(_peer), address, run.Cancellation).OrEnd()));
    }
}

internal sealed class DpkTicketCommand()
    : DeviceCommand(
        "ticket",
        "On a gateway: print a key and a ticket for a device that can't read a chain",
        "vaultgrid dpk ticket 6f1c2a52-8d0e-4b7a-9c35-0e4d7a1b9f20 pump.example.com"
    )
{
    private readonly Argument<string> _device = DpkInputs.Identity("DEVICE", "The constrained device");
    private readonly Argument<string> _server = DpkInputs.Identity("SERVER", "Whom the device wants to reach");

    protected override async Task<Report> RunAsync(Invocation run, DeviceModule device)
    {
        var (ticket, key) = await device.Tickets.IssueAsync(run.Id(_device), run.Id(_server), run.Cancellation).OrEnd();
        return DpkText.Fields(DpkText.HandOut(key, ticket));
    }
}

internal sealed class DpkLinkKeyCommand()
    : DeviceCommand(
        "link-key",
        "On a gateway: print the key with which a constrained device reaches the gateway",
        "vaultgrid dpk link-key 6f1c2a52-8d0e-4b7a-9c35-0e4d7a1b9f20"
    )
{
    private readonly Argument<string> _device = DpkInputs.Identity("DEVICE", "The constrained device");

    protected override Task<Report> RunAsync(Invocation run, DeviceModule device)
    {
        var id = run.Id(_device);
        return Task.FromResult(
            DpkText.Fields(
                new JsonObject
                {
                    ["pskIdentity"] = id.ToString(),
                    ["psk"] = DpkText.HandOut(device.Tickets.LinkKey(id), Convert.ToHexStringLower),
                }
            )
        );
    }
}

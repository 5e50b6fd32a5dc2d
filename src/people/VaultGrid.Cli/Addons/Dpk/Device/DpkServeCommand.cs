using System.Net;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

internal sealed class DpkServeCommand()
    : DeviceCommand(
        "serve",
        "Run the device's module: answer other devices, and serve the API to applications",
        "vaultgrid dpk serve --http-port 7462"
    )
{
    private readonly Option<string?> _listen = Inputs.Optional<string?>(
        "--listen IP:PORT",
        "Where other devices' modules are answered; [::] is every IPv4 and IPv6 address",
        $"[::]:{Endpoints.DevicePort}"
    );
    private readonly Option<string?> _socket = Inputs.Optional(
        "--socket PATH",
        "The Unix socket of the API; api.sock in the device's directory unless given"
    );
    private readonly Option<ushort?> _http = Inputs.Optional<ushort?>(
        "--http-port PORT",
        "Serve the API on 127.0.0.1 too, to those who show api.token of the device's directory"
    );
    private readonly Option<string?> _gateway = Inputs.Optional(
        "--gateway IP:PORT",
        "Where constrained devices get lookups and tickets, over TLS-PSK with their link keys"
    );

    protected override async Task<Report> RunAsync(Invocation run, DeviceModule device)
    {
        var socket = await JsonServer.FreeSocketAsync(run.Get(_socket) ?? Path.Combine(run.Get(Folder), "api.sock"));
        var (gateway, http) = (run.Endpoint(_gateway), run.Get(_http) is { } port ? new IPEndPoint(IPAddress.Loopback, port) : null);
        await using var peers = device.Listen(run.Endpoint(_listen)!, outcome =>
            run.Screen.Progress(outcome.Is(out var peer, out var refusal) ? $"agreed on a key with {peer}" : $"refused: {refusal}")
        );

        var bearer = RandomNumberGenerator.GetHexString(64, lowercase: true);
        if (http is not null)
            DurableFile.Write(Path.Combine(run.Get(Folder), "api.token"), bearer);
        var ready = new JsonObject
        {
            ["identity"] = device.Id.ToString(),
            ["listening"] = peers.Endpoint.ToString(),
            ["socket"] = socket,
            ["http"] = http?.ToString(),
            ["gateway"] = gateway?.ToString(),
        };
        return await JsonServer.RunAsync(run, socket, Listen, new ModuleApi(device, bearer).AnswerAsync, DpkText.Fields(ready));

        void Listen(KestrelServerOptions kestrel)
        {
            if (http is not null)
                kestrel.Listen(http);
            if (gateway is not null)
                kestrel.Listen(gateway, listen =>
                    listen.Use(next => connection => GatewayLink.ServeAsync(connection, device.Tickets, next, run.Screen.Progress))
                );
        }
    }
}

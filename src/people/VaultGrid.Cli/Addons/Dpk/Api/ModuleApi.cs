using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

/// <summary>What applications on a device, and the constrained devices of a gateway, ask its module.</summary>
internal sealed class ModuleApi(DeviceModule module, string bearer)
{
    public async Task<Outcome<JsonObject>> AnswerAsync(JsonRequest request)
    {
        if (request.Http.Features.Get<GatewayLink>() is { } link)
            return await module.Tickets.CheckOwnAsync(link.Device, request.Aborted) ?? await OfConstrainedAsync(link.Device, request);

        // The socket is guarded by its file's mode. A loopback port is open to every user, and to every page in a browser.
        var shown = Encoding.UTF8.GetBytes(request.Http.Request.Headers.Authorization.ToString());
        if (
            request.Http.Connection.LocalIpAddress is not null
            && !CryptographicOperations.FixedTimeEquals(shown, Encoding.UTF8.GetBytes($"Bearer {bearer}"))
        )
            return new Refusal(RefusalCode.CallerUnauthenticated, "send the content of api.token as 'Authorization: Bearer TOKEN'");

        return request.Route switch
        {
            ["GET", "v1", "devices", var id] => await LookupAsync(id, request.Aborted),
            ["POST", "v1", "keys"] => await AgreeAsync(request),
            ["GET", "v1", "keys", var identity] => module.FindKey(identity) is { } key
                ? DpkText.HandOut(key)
                : new Refusal(RefusalCode.ResourceUnknown, "no key has this PSK identity, or it has run out"),
            ["POST", "v1", "tickets"] => IdIn(request, "device").Is(out var device, out var refusal)
                ? await IssueAsync(device, request)
                : refusal,
            ["POST", "v1", "tickets", "redeem"] => await RedeemAsync(request),
            _ => new Refusal(
                RefusalCode.ResourceUnknown,
                "the module answers GET /v1/devices/ID and /v1/keys/PSK_IDENTITY, and POST /v1/keys, /v1/tickets and /v1/tickets/redeem"
            ),
        };
    }

    private static Outcome<DeviceId> IdIn(JsonRequest request, string member) =>
        DeviceId.Parse(request[member]).Is(out var id, out var refusal)
            ? id
            : refusal with
            {
                Detail = $"member '{member}': {refusal.Detail}",
            };

    // Tickets in its own name alone, and none of the gateway's keys.
    private async Task<Outcome<JsonObject>> OfConstrainedAsync(DeviceId device, JsonRequest request) =>
        request.Route switch
        {
            ["GET", "v1", "devices", var id] => await LookupAsync(id, request.Aborted),
            ["POST", "v1", "tickets"] when request["device"] is null => await IssueAsync(device, request),
            _ => new Refusal(
                RefusalCode.CallerRefused,
                "a constrained device may GET /v1/devices/ID, and POST /v1/tickets with a server alone"
            ),
        };

    private async Task<Outcome<JsonObject>> LookupAsync(string text, CancellationToken cancellationToken) =>
        DeviceId.Parse(text).Is(out var id, out var refusal)
            ? (await module.Registry.EntryAsync(id, cancellationToken)).Then(DpkText.Found)
            : refusal;

    private async Task<Outcome<JsonObject>> AgreeAsync(JsonRequest request)
    {
        EndPoint? address = null;
        if (
            !IdIn(request, "peer").Is(out var peer, out var refusal)
            || (request["address"] is { } text && !Endpoints.Parse(text).Is(out address, out refusal))
        )
            return refusal;
        return (await module.AgreeAsync(peer, address, request.Aborted)).Then<JsonObject>(key => DpkText.HandOut(key));
    }

    private async Task<Outcome<JsonObject>> IssueAsync(DeviceId device, JsonRequest request) =>
        IdIn(request, "server").Is(out var server, out var refusal)
            ? (await module.Tickets.IssueAsync(device, server, request.Aborted)).Then<JsonObject>(issued =>
                DpkText.HandOut(issued.Key, issued.Ticket)
            )
            : refusal;

    private async Task<Outcome<JsonObject>> RedeemAsync(JsonRequest request) =>
        Ticket.Parse(request["ticket"] ?? "").Is(out var ticket, out var refusal)
            ? (await module.Tickets.RedeemAsync(ticket, request.Aborted)).Then<JsonObject>(key => DpkText.HandOut(key))
            : refusal;
}

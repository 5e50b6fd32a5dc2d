using System.Text.Json;
using Google.Protobuf.WellKnownTypes;
using Proto = VaultGrid.Rpc.V1;

namespace VaultGrid.Relay;

/// <summary>The feed as a gRPC server stream: one long poll after the other, until the caller leaves or one is refused.</summary>
internal sealed class EventStream(EventQuery query) : IResult
{
    private static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(20);

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        // The first page comes at once, so that the caller has a cursor to resume from.
        var next = query with { Wait = TimeSpan.Zero };
        while (true)
        {
            var answer = await EventPolling.ListAsync(httpContext, next);
            if ((CallerRefusal(httpContext) ?? answer.Refusal) is { } refusal)
            {
                await new ProblemResult(refusal).ExecuteAsync(httpContext);
                return;
            }

            await GrpcProtocol.WriteStreamedAsync(httpContext, ToMessage(answer.Value));
            next = query with { After = answer.Value.Next, Wait = query.Wait > TimeSpan.Zero ? query.Wait : Heartbeat };
        }
    }

    // A stream can outlive its caller's certificate.
    private static Refusal? CallerRefusal(HttpContext http) =>
        http
            .RequestServices.GetRequiredService<CallerCheck>()
            .Check(http.Connection.ClientCertificate, Forwarded.Of(http.Request.Headers), isOpenToRelays: false, OverdueLists.Refused)
            .Refusal;

    private static Proto.EventPage ToMessage(EventPage page) =>
        new()
        {
            Items = { page.Items.Select(ToMessage) },
            Next = page.Next,
            More = page.More,
        };

    private static Proto.GridEvent ToMessage(GridEvent news) =>
        new()
        {
            Id = news.Id,
            Type = news.Type,
            Timestamp = Timestamp.FromDateTimeOffset(news.Timestamp),
            Cursor = news.Cursor,
            Version = news.Version,
            Account = news.Account ?? "",
            Data = JsonSerializer.Serialize(news.Data, VaultGridJson.Answers.EventData),
        };
}

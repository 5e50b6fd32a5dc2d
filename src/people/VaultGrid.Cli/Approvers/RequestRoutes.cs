using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.WebConsole;

namespace VaultGrid.Cli.Approvers;

/// <summary>Lists, reads, approves and rejects requests. What is below <c>/v1</c> is the grid's word, and the pages mark it so.</summary>
internal sealed class RequestRoutes
{
    private readonly ShownHashes _approvable = new();

    // What can't be read can't be approved, but it can be rejected.
    private readonly ShownHashes _rejectable = new();

    public void Map(ApproverRoutes routes)
    {
        routes.Get("/v1/requests", ListAsync);
        routes.Get("/v1/requests/{id}", async call => Json((await FetchAsync(call)).Status!));
        routes.Get("/console/api/requests/{id}", ReadAsync);
        routes.Post("/console/api/requests/{id}/approve", ApproveAsync);
        routes.Post("/console/api/requests/{id}/reject", RejectAsync);
    }

    private static JsonNode Json(RequestStatus status) => JsonSerializer.SerializeToNode(status, VaultGridJson.Answers.RequestStatus)!;

    private static async Task<JsonNode> ListAsync(ApproverCall call)
    {
        var asked = call.Http.Request.Query;
        var limit = int.TryParse(asked["limit"], out var wanted) ? wanted : PageQuery.LimitMax;
        var query = new RequestQuery
        {
            Awaits = call.Person.Identity.Uri,
            After = asked["after"],
            Limit = limit,
        };
        var page = await call.Run.Grid.ListRequestsAsync(query, call.Run.Cancellation).OrEnd();
        return JsonSerializer.SerializeToNode(page, VaultGridJson.Answers.RequestPage)!;
    }

    // The pages go on with the id in the status, and read a request again when its hash there changes.
    private async Task<PendingRequest> FetchAsync(ApproverCall call)
    {
        if (!RequestId.TryParse(call.Route("id"), out var id))
            throw CommandEndedException.Usage("this link has no request's id");
        var request = await PendingRequest.FetchAsync(call.Run, id);
        if (!_rejectable.Has(call, request.Hash))
            await call.CheckConcernsAsync(request.File.Request.Request);
        return request with { Status = request.Status! with { RequestId = id, Hash = request.Hash } };
    }

    private async Task<PendingRequest> FetchShownAsync(ApproverCall call, ShownHashes shown)
    {
        var hash = shown.Of(call);
        var request = await FetchAsync(call);
        return request.Hash == hash
            ? request
            : throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.RequestConflict,
                    "nothing was signed: the grid now shows another request under this id; tell its operator"
                )
            );
    }

    private async Task<JsonNode> ReadAsync(ApproverCall call)
    {
        var reading = await OwnReading.OfAsync(call.Run, await FetchAsync(call));
        _rejectable.Add(call, reading.Hash);
        if (reading.IsApprovable)
            _approvable.Add(call, reading.Hash);
        return JsonSerializer.SerializeToNode(reading, ReadingJson.Pages.RequestReading)!;
    }

    private async Task<JsonNode> ApproveAsync(ApproverCall call)
    {
        var run = call.Run;
        var request = await FetchShownAsync(call, _approvable);
        if (!request.IsLate(run.Now))
            _ = request.File.Request.CheckTime(run.Now).OrEnd();
        request.CheckApprovable(run);

        var approval = new RequestApproval(call.Person.Der, call.Sign(ApprovalStatement.For(request.Hash)));
        run.Screen.Progress($"{call.Person.Identity} approved request {request.Id}, hash {request.Hash}");
        return Json(
            await FiledRequests.SendAsync(run, request.File, () => run.Grid.ApproveAsync(request.Id, approval, run.Cancellation).OrEnd())
        );
    }

    private async Task<JsonNode> RejectAsync(ApproverCall call)
    {
        var run = call.Run;
        var reason = call.Reason();
        var request = await FetchShownAsync(call, _rejectable);

        var rejection = new Rejection(call.Person.Der, call.Sign(RejectionStatement.For(request.Hash, reason)), reason);
        run.Screen.Progress($"{call.Person.Identity} rejected request {request.Id}, hash {request.Hash}");
        return Json(await FiledRequests.SendAsync(run, request.File, () => RejectionFile.SubmitAsync(run, request.File, rejection)));
    }
}

using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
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
        routes.Get("/v1/requests/{id}", async call => (await FetchAsync(call)).Status!);
        routes.Get("/console/api/requests/{id}", ReadAsync);
        routes.Post("/console/api/requests/{id}/approve", ApproveAsync);
        routes.Post("/console/api/requests/{id}/reject", RejectAsync);
    }

    public static RequestId IdOfRoute(ApproverCall call) =>
        RequestId.TryParse(call.Route("id"), out var id) ? id : throw CommandEndedException.Usage("this link has no request's id");

    // Whatever a page names, only the person's own inbox is listed, or the history of their keys.
    private static async Task<Page<RequestStatus>> ListAsync(ApproverCall call)
    {
        var query = call.Paged(new RequestQuery { State = call.Query("state") });
        if (call.Query("awaits") is not null)
            return await call.Run.Grid.ListRequestsAsync(query with { Awaits = call.Person.Identity.Uri }, call.Run.Cancellation).OrEnd();
        var keys = await AdministeredKeys.HashesAsync(call);
        if (keys.Count == 0)
            return new Page<RequestStatus>([], null);
        var page = await call.Run.Grid.ListRequestsAsync(query, call.Run.Cancellation).OrEnd();
        return page with { Items = [.. page.Items.Where(request => keys.Contains(request.Key))] };
    }

    // The pages go on with the id in the status, and read a request again when its hash there changes.
    private async Task<PendingRequest> FetchAsync(ApproverCall call)
    {
        var id = IdOfRoute(call);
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

    private async Task<RequestReading> ReadAsync(ApproverCall call)
    {
        var reading = await OwnReading.OfAsync(call.Run, await FetchAsync(call));
        _rejectable.Add(call, reading.Hash);
        if (reading.IsApprovable)
            _approvable.Add(call, reading.Hash);
        return reading;
    }

    private async Task<RequestStatus> ApproveAsync(ApproverCall call)
    {
        var run = call.Run;
        var request = await FetchShownAsync(call, _approvable);
        if (!request.IsLate(run.Now))
            _ = request.File.Request.CheckTime(run.Now).OrEnd();
        request.CheckApprovable(run);

        var approval = new RequestApproval(call.Person.Der, call.Sign(ApprovalStatement.For(request.Hash)));
        run.Screen.Progress($"{call.Person.Identity} approved request {request.Id}, hash {request.Hash}");
        return await FiledRequests.SendAsync(run, request.File, () =>
            run.Grid.ApproveAsync(request.Id, approval, run.Cancellation).OrEnd()
        );
    }

    private async Task<RequestStatus> RejectAsync(ApproverCall call)
    {
        var run = call.Run;
        var reason = call.Reason();
        var request = await FetchShownAsync(call, _rejectable);

        var rejection = new Rejection(call.Person.Der, call.Sign(RejectionStatement.For(request.Hash, reason)), reason);
        run.Screen.Progress($"{call.Person.Identity} rejected request {request.Id}, hash {request.Hash}");
        return await FiledRequests.SendAsync(run, request.File, () => RejectionFile.SubmitAsync(run, request.File, rejection));
    }
}

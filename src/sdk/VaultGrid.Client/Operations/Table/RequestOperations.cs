using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/requests</c></summary>
internal static class RequestOperations
{
    public static readonly OperationGroup Group = new("requests");

    public static readonly Operation<RequestQuery, Page<RequestStatus>> ListRequests = new(Group)
    {
        Summary = "The request history by page, newest first.",
        Route = Get("/requests", Queries.Requests),
        Needs = _ => SeeOnAnswer,
        Call = (grid, query, cancel) => grid.ListRequestsAsync(query, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<RequestSubmission, RequestStatus> SubmitRequest = new(Group)
    {
        Summary = "Files a request for approval. The same bytes again answer the same; other bytes under its id are refused.",
        Route = IdempotentPost("/requests", Body<RequestSubmission>()),
        Needs = body => new OnRequest(body.ExecuteWhenApproved is true ? Right.File | Right.Execute : Right.File, body.Request),
        Call = (grid, body, cancel) => grid.SubmitAsync(body, cancel),
        IsOpenToAdmins = true,
    };

    // A deletion removes the key on which its caller had rights, and whoever lost the answer asks again.
    public static readonly Operation<ApprovedSubmission, RequestStatus> ExecuteApproved = new(Group)
    {
        Summary = "Files, approves and executes in one call.",
        Route = IdempotentPost("/requests/execute-approved", Body<ApprovedSubmission>()),
        Needs = body => new OnRequest(Right.File | Right.Execute, body.Request, OrSeeResult: true),
        PaymentStep = PaymentStep.Call,
        Call = (grid, body, cancel) => grid.ExecuteApprovedAsync(new(body.Request, body.Document), body.Approvals, cancel),
    };

    public static readonly Operation<RequestId, RequestStatus> GetRequest = new(Group)
    {
        Summary = "One request.",
        Route = Get("/requests/{request}", Ids.Request),
        Needs = _ => SeeOnAnswer,
        Call = (grid, request, cancel) => grid.GetRequestAsync(request, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(RequestId Request, RequestApproval Body), RequestStatus> ApproveRequest = new(Group)
    {
        Summary = "Adds an approval to a filed request.",
        Route = Post("/requests/{request}/approvals", Ids.Request.And(Body<RequestApproval>())),
        Needs = call => new OnFiledRequest(Right.File, call.Request),
        Call = (grid, call, cancel) => grid.ApproveAsync(call.Request, call.Body, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(RequestId Request, RequestRejection Body), RequestStatus> RejectRequest = new(Group)
    {
        Summary = "Adds a rejection to a request. With enough of them it is closed, and enclaves refuse it.",
        Route = IdempotentPost("/requests/{request}/rejections", Ids.Request.And(Body<RequestRejection>())),
        Needs = call => call.Body.Request is { } bytes ? new OnRequest(Right.File, bytes) : new OnFiledRequest(Right.File, call.Request),
        Call = (grid, call, cancel) => grid.RejectAsync(call.Request, call.Body, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<RequestId, RequestStatus> WithdrawRequest = new(Group)
    {
        Summary = "Closes an open change of a key's policy, for the caller who filed it.",
        Route = IdempotentPost("/requests/{request}/withdraw", Ids.Request),
        Needs = request => new OnFiledRequest(Right.File, request),
        Call = (grid, request, cancel) => grid.WithdrawAsync(request, cancel),
        IsOpenToAdmins = true,
    };

    public static readonly Operation<(RequestId Request, SignedComparison Body), RequestStatus> AddComparison = new(Group)
    {
        Summary = "Stores with an open request that a client has compared it with its order, for approvers to verify.",
        Route = IdempotentPost("/requests/{request}/comparisons", Ids.Request.And(Body<SignedComparison>())),
        Needs = call => new OnFiledRequest(Right.File, call.Request),
        Call = (grid, call, cancel) => grid.AddComparisonAsync(call.Request, call.Body, cancel),
    };

    public static readonly Operation<RequestId, RequestStatus> ExecuteRequest = new(Group)
    {
        Summary = "Has an approved request carried out by an enclave. Once done, it answers what came of it.",
        Route = IdempotentPost("/requests/{request}/execute", Ids.Request),
        Needs = request => new OnFiledRequest(Right.Execute, request),
        Call = (grid, request, cancel) => grid.ExecuteAsync(request, cancel),
    };
}

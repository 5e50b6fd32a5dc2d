using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Requests;

/// <summary>
/// Brings a filed request to an approver's own machine. What is shown is read from the bytes that are written, whatever the grid says of
/// them.
/// </summary>
internal sealed class RequestFetchCommand : LeafCommand
{
    private readonly Argument<string> _id = Inputs.Argument("ID", "Id of the filed request");
    private readonly RequestOptions _request = new();

    public RequestFetchCommand()
        : base(
            "fetch",
            "Save a filed request for 'approve', and show what the request asks",
            "vaultgrid request fetch 0b0e7c1e-6a0f-4f36-9d0c-6f1f1d1c2f10 --out request.json"
        ) => Omit(_request.Purpose, _request.Expires, _request.Authorities);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (!RequestId.TryParse(run.Get(_id), out var id))
            throw CommandEndedException.Usage($"'{run.Get(_id)}' is not a request's id");
        var (file, status) = await FetchAsync(run, id);
        var request = file.Request.Request;
        return _request.Write(run, request, file.Document, await RequestView.AskAsync(run, request, status));
    }

    /// <summary>A filed request with the document that it names, both checked against the id.</summary>
    public static async Task<(RequestFile File, RequestStatus Status)> FetchAsync(Invocation run, RequestId id)
    {
        var status = (await FiledRequests.FirstAsync(run, id)).Status;
        var request = RequestDocument.Parse((status.Request ?? default).Span).OrEnd($"request {id}").Request;
        if (request.Id != id)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.RequestMalformed, $"the grid answered with another request than {id}")
            );
        var document = request.NamedDocument() is null ? [] : (status.Document ?? default).ToArray();
        return (RequestFile.Of(RequestDocument.Of(request), document).OrEnd($"the grid's answer for request {id}"), status);
    }
}

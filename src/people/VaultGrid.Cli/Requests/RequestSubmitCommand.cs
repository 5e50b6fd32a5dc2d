using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Requests;

internal sealed class RequestSubmitCommand()
    : LeafCommand(
        "submit",
        "File a request with the grid, and approvals or rejections that are at hand",
        "vaultgrid request submit request.json --approval admin-1.approval"
    )
{
    private readonly RequestFileInput _input = new();
    private readonly Option<bool> _execute = Inputs.Flag(
        "--execute-when-approved",
        "Have the grid execute the request once it has enough approvals; takes the right to execute"
    );
    private readonly Option<string[]> _rejections = Inputs.Repeated("--rejection FILE", "A rejection; may be given again");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (file, approvals) = (_input.Read(run), _input.ReadApprovals(run));
        var rejections = run.Get(_rejections).Select(RejectionFile.Read).ToList();
        var submission = file.ForGrid with { ExecuteWhenApproved = run.Get(_execute) ? true : null };
        var sites = await FiledRequests.SitesAsync(run, file);
        if (sites.Count == 0 && await RequestSites.FileAsync(run, file.Request.Request, submission) is { } first)
            sites.Add(first);
        var filed = await FiledRequests.SendAsync(run, sites, SubmitAsync);
        return await FiledRequests.AtAsync(run, filed.Site, () => RequestResult.SubmittedAsync(run, file, filed.Status));

        async Task<Client.RequestStatus> SubmitAsync()
        {
            var status = await run.Grid.SubmitAsync(submission, run.Cancellation).OrEnd();

            // Before the approvals, which may have it carried out at once.
            foreach (var rejection in rejections)
                status = await RejectionFile.SubmitAsync(run, file, rejection);
            foreach (var approval in approvals)
                status = await run.Grid.ApproveAsync(file.Request.Request.Id, ApprovalFile.ForGrid(approval), run.Cancellation).OrEnd();
            return status;
        }
    }
}

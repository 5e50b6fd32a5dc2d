namespace VaultGrid.Cli.Requests;

internal sealed class RequestStatusCommand()
    : LeafCommand("status", "Show where a filed request stands", "vaultgrid request status 0b0e7c1e-6a0f-4f36-9d0c-6f1f1d1c2f10")
{
    private readonly Argument<string> _id = Inputs.Argument("ID", "Id of the filed request");
    private readonly Option<Hash256?> _hash = Inputs.Hash(
        "--hash",
        "The hash that was approved; an id alone lets the grid choose the request"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (!RequestId.TryParse(run.Get(_id), out var id))
            throw CommandEndedException.Usage($"'{run.Get(_id)}' is not a request's id");
        var filed = (await FiledRequests.AllAsync(run, id).OrEnd())[0];
        return await FiledRequests.AtAsync(run, filed.Site, () => ReportAsync(run, id, filed.Status));
    }

    private async Task<Report> ReportAsync(Invocation run, RequestId id, Client.RequestStatus status)
    {
        var report = await RequestResult.FiledAsync(run, id, run.Get(_hash), status);
        await FiledReplacements.AddAsync(run, status, report);
        if (run.Screen.Json || await new OpenRequestText(run).OfAsync(status) is not { } open)
            return report;
        report.Field("summary", open.Headline);
        return open.Progress is { } progress ? report.Field("progress", progress.Text) : report;
    }
}

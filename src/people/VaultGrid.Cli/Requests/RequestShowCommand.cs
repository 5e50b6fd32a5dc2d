namespace VaultGrid.Cli.Requests;

internal sealed class RequestShowCommand : LeafCommand
{
    private readonly RequestFileInput _input = new();
    private readonly NamesInput _names = new();

    public RequestShowCommand()
        : base("show", "Show what a request asks, decoded here from the request's own bytes", "vaultgrid request show request.json")
    {
        _input.File.Description = "The request, or the id of a filed request";
        Omit(_input.Approvals);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var path = run.Get(_input.File);
        if (!File.Exists(path) && RequestId.TryParse(path, out var id))
        {
            var (filed, status) = await RequestFetchCommand.FetchAsync(run, id);
            return RequestText.Report(filed, run.Now, await _names.AskAsync(run, filed.Request, status));
        }

        var file = _input.Read(run);
        return RequestText.Report(file, run.Now, _names.Read(run, file.Request, path));
    }
}

namespace VaultGrid.Cli.Requests;

internal sealed class RequestShowCommand : LeafCommand
{
    private readonly RequestFileInput _input = new();
    private readonly NamesInput _names = new();

    public RequestShowCommand()
        : base("show", "Show what a request asks, decoded here from its own bytes", "vaultgrid request show request.json")
    {
        Arguments.Add(_input.File);
        Options.Add(_input.Document);
        foreach (var option in _names.All)
            Options.Add(option);
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        var file = _input.Read(run);
        var names = _names.Read(run, file.Request);
        return Task.FromResult(new Report(RequestText.Json(file, run.Now, names)).AddAll(RequestText.Lines(file, run.Now, names)));
    }
}

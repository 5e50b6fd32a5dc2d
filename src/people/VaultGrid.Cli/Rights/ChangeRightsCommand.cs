using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Model.Rights;

namespace VaultGrid.Cli.Rights;

internal sealed class ChangeRightsCommand(string name, string typed)
    : LeafCommand(
        name,
        "Write the request to replace the grid's rights",
        $"{typed} rights.txt --purpose 'the desk of acme' --out rights.json"
    )
{
    private readonly Argument<string> _file = Inputs.Argument(
        "FILE",
        "All rights, a line each, such as 'grant auditor to client/books on cluster 1'; 'rights show --out' writes those in force"
    );
    private readonly RightsChange _change = new();
    private readonly Option<string?> _replaces = Inputs.Optional(
        "--replaces FILE",
        "The approved document in force, or 'none' (else asked of the grid)"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var lines = RightsFile.Read(run.Get(_file));
        var inForce = run.Get(_replaces) switch
        {
            null when run.HasGrid => await run.Grid.GetRightsAsync(run.Cancellation).OrEnd(),
            null => throw CommandEndedException.Usage(
                "neither --replaces nor --grid is given",
                "a request names the rights that it replaces"
            ),
            "none" => new RightsStatus("closed", [], 0, Cluster: GridRights.Create(1, lines).OrEnd(run.Get(_file)).Approving),
            var path => Approved(GridRights.Parse(InputFile.Utf8(path)).OrEnd(path)),
        };
        return await _change.WriteAsync(run, inForce, lines);
    }

    private static RightsStatus Approved(GridRights rights) =>
        new("approved", [], rights.Number, rights.Hash(), rights.Approving, rights.ToUtf8());
}

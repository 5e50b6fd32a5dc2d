using System.Text.Json.Nodes;
using VaultGrid.Client;

namespace VaultGrid.Cli.Cases;

internal sealed class CaseListCommand() : LeafCommand("list", "List a key's cases by page, oldest first", "vaultgrid case list 1/sol")
{
    private readonly Argument<string> _key = CaseCommands.Key();
    private readonly Option<string> _state = Inputs
        .Optional("--state STATE", $"One of {string.Join(", ", ScreeningStates.All)}", ScreeningStates.Waiting)
        .Among([.. ScreeningStates.All]);
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run, new ScreeningQuery { State = run.Get(_state) });
        var queue = await CaseQueue.OpenAsync(run, run.Get(_key));
        var (cases, next) = await queue.ListAsync(query);
        var json = new JsonObject { ["cases"] = new JsonArray([.. cases.Select(one => one.ToJson())]), ["next"] = next };
        return _page.More(new Report(json).Table(["case", "age", "kind", "does", "why"], cases.Select(Cells)), next);

        string[] Cells(CaseReading one) =>
            [
                one.Status.Name(),
                one.AgeAt(run.Now),
                one.Kind,
                one.Does is [var only] ? only : $"{one.Does[0]}, and {one.Does.Count - 1} more",
                one.Why,
            ];
    }
}

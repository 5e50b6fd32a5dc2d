using System.Text.Json.Nodes;
using VaultGrid.Cli.Approvers;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Approvals;

/// <summary>What <c>approve</c> and <c>reject</c> share: their options, and the way through one request or several.</summary>
/// <param name="name">The command's name.</param>
/// <param name="noun">What it makes: an approval or a rejection.</param>
/// <param name="description">What it does.</param>
/// <param name="example">How it is called.</param>
internal abstract class DecisionCommand(string name, string noun, string description, string example)
    : LeafCommand(name, description, example)
{
    private readonly Argument<string[]> _requests = Inputs.Argument<string[]>(
        "FILE",
        "Requests: files, or ids of filed requests",
        ArgumentArity.ZeroOrMore
    );
    private readonly Option<string?> _document = new RequestFileInput().Document;

    protected AdminKeyOptions Admin { get; } = new();

    protected Option<string?> Out { get; } = Inputs.Optional("--out FILE", $"Where the {noun} goes");

    protected Option<bool> Submit { get; } = Inputs.Flag("--submit", $"Send the {noun} to the grid; implied by an id without --out");

    protected Option<bool> Yes { get; } = Inputs.Flag("--yes", "Don't ask: for scripts");

    private readonly NamesInput _names = new();

    protected sealed override async Task<Report> RunAsync(Invocation run)
    {
        var requests = run.Get(_requests);
        using var sitting = new Sitting(run, Admin);
        if (requests.Length == 0)
            return await RunWithoutRequestsAsync(run, sitting);

        if (requests.Length > 1 && Array.Find<Option>([Out, _document, Admin.Signature], run.IsGiven) is { } single)
            throw CommandEndedException.Usage($"{single.Name} is for one request, and {requests.Length} are given");
        if (run.Get(Out) is { } path)
            _ = OutputFiles.Check(path);
        else if (!run.Get(Submit) && Array.Find(requests, request => IdOf(request) is null) is { } file)
            throw File.Exists(file)
                ? CommandEndedException.Usage("give --out FILE or --submit")
                : CommandEndedException.Usage(
                    $"'{file}' is neither a file nor a request's whole id",
                    "'vaultgrid approve' without a request lists the ids; with a file, give --out FILE or --submit"
                );
        return requests is [var only] ? await DecideAsync(run, sitting, only) : await DecideEachAsync(run, sitting, requests);
    }

    /// <summary>Answers a call that names no request.</summary>
    protected abstract Task<Report> RunWithoutRequestsAsync(Invocation run, Sitting sitting);

    /// <summary>Shows a request, has it confirmed and signed, and writes or submits the result.</summary>
    protected abstract Task<Report> DecideAsync(Invocation run, Sitting sitting, PendingRequest request, bool submits);

    /// <summary>The request as it is shown before the question.</summary>
    protected async Task<Report> DescribeAsync(Invocation run, PendingRequest request, KeyCheck? check = null)
    {
        var view = request.Status is { } status
            ? await _names.AskAsync(run, request.File.Request, status)
            : _names.Read(run, request.File.Request, request.Path);
        var report = new Report(new JsonObject()).AddAll(RequestText.Lines(request.File, run.Now, view));
        if (check is not null || request.Status is not null)
            await ChangeContext.AddAsync(run, report, request, check ?? await KeyCheck.OfChangeAsync(run, request.File));
        return report;
    }

    /// <summary>Says what was signed, and writes it where <c>--out</c> says.</summary>
    /// <param name="run">The command.</param>
    /// <param name="request">What was decided on.</param>
    /// <param name="json">The command's own members of the answer.</param>
    /// <param name="headline">Who decided what.</param>
    /// <param name="text">The file's content.</param>
    protected Report Decided(Invocation run, PendingRequest request, JsonObject json, string headline, string text)
    {
        json.Insert(0, "request", request.Id.ToString());
        json.Insert(1, "hash", request.Hash.ToString());
        var report = new Report(json).Line(headline).Field("hash", request.Hash);
        if (run.Get(Out) is not { } path)
            return report;
        new OutputFiles().Add(path, text).Write();
        json["file"] = path;
        return report.Field(noun, path);
    }

    // A file wins, as it did before ids were taken.
    private static RequestId? IdOf(string argument) => RequestId.TryParse(argument, out var id) && !File.Exists(argument) ? id : null;

    private async Task<Report> DecideAsync(Invocation run, Sitting sitting, string argument)
    {
        var request = IdOf(argument) is { } id
            ? await PendingRequest.FetchNewestAsync(run, id)
            : new PendingRequest(RequestFile.Read(argument, run.Get(_document)), null) { Path = argument };
        if (request.IsLate(run.Now))
            run.Screen.Progress("note: the request has expired: an approval counts only if other sites have carried it out");
        else
            _ = request.File.Request.CheckTime(run.Now).OrEnd(argument);
        return await DecideAsync(run, sitting, request, submits: run.Get(Submit) || run.Get(Out) is null);
    }

    // A request that is declined or refused doesn't end the sitting. A mistake in the options, or in the key, would recur, so it does.
    private async Task<Report> DecideEachAsync(Invocation run, Sitting sitting, string[] arguments)
    {
        var (results, lines, exit) = (new JsonArray(), new List<Report.Part>(), ExitCode.Done);
        foreach (var argument in arguments)
        {
            try
            {
                var report = await DecideAsync(run, sitting, argument);
                results.Add(report.Json);
                lines.AddRange(report.Parts);
            }
            catch (CommandEndedException ended) when (results.Count > 0 || (ended.Exit == ExitCode.Refused && !sitting.IsLocked))
            {
                var error = new JsonObject { ["code"] = ended.Code, ["detail"] = ended.Message };
                results.Add((JsonNode)new JsonObject { ["request"] = argument, ["error"] = error });
                lines.Add(new Report.Part.Line($"no {noun} of {argument}: {ended.Message}"));
                exit = ended.Exit;
                if (ended.Exit != ExitCode.Refused || sitting.IsLocked)
                    break;
            }
        }

        return new Report(new JsonObject { ["results"] = results }) { Exit = exit }.AddAll(lines);
    }
}

using VaultGrid.Cli.Approvers;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

internal sealed class KeyChangesCommand()
    : LeafCommand("changes", "List what has become of a key's latest changes, or ask for one again", "vaultgrid key changes funds")
{
    private readonly KeyInput _key = new();
    private readonly Option<string?> _again = Inputs.Optional("--again ID", "File the routine change of this request anew");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var located = await _key.LocateWithPolicyAsync(run, "policy");
        var key = KeyTerms.Of(await KeyFreezing.FindAsync(run, located));
        if (run.Get(_again) is { } text)
        {
            var id = RequestId.TryParse(text, out var parsed) ? parsed : throw CommandEndedException.Usage("--again takes a request's id");
            var (action, purpose) = await ChangeFiling.AgainAsync(run, key, id);
            return await ChangeOutput.FileAsync(run, located.Cluster, key, action, await RequestOptions.DefaultTermsAsync(run, purpose));
        }

        var lines = ChangeLine.AllOf(await ChangeQueue.ReadAsync(run, key.Key, key.Policy).OrEnd(), run.Now);
        var report = new Report(ApproverJson.Of(lines));
        foreach (var line in lines)
            report.Field(line.State, $"{line.RequestId} {line.Title}{(line.Detail is null ? "" : $": {line.Detail}")}");
        return lines is [] ? report.Line($"no change of '{located.Name}' was filed lately") : report;
    }
}

using System.Text.Json.Nodes;
using VaultGrid.Cli.Approvers;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

internal sealed class KeyChangesCommand()
    : LeafCommand(
        "changes",
        "List what has become of a key's latest changes; combine some, withdraw one, or ask for one again",
        "vaultgrid key changes funds"
    )
{
    private readonly KeyInput _key = new();
    private readonly Option<string?> _combine = Inputs.Optional("--combine ID,ID…", "File one request that has all these open changes");
    private readonly Option<string?> _withdraw = Inputs.Optional("--withdraw ID", "Close an open change that you have asked for");
    private readonly Option<string?> _again = Inputs.Optional("--again ID", "File the routine change of this request anew");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (Array.FindAll([_combine, _withdraw, _again], run.IsGiven) is [var one, var other, ..])
            throw CommandEndedException.Usage($"give {one.Name} or {other.Name}, not both");
        if (run.Get(_withdraw) is { } own)
            return await WithdrawAsync(run, IdOf(_withdraw, own));
        var located = await _key.LocateWithPolicyAsync(run, "policy");
        var key = KeyTerms.Of(await KeyFreezing.FindAsync(run, located));
        if (run.Get(_again) is { } lost)
            return await FileAsync(await ChangeFiling.AgainAsync(run, key, IdOf(_again, lost)));
        if (run.Get(_combine) is { } parts)
            return await FileAsync(await ChangeFiling.CombineAsync(run, key, [.. Inputs.Items(parts).Select(id => IdOf(_combine, id))]));

        var lines = await ChangeLine.ListAsync(run, key.Key, key.Policy);
        var report = new Report(ApproverJson.Of(lines));
        foreach (var line in lines)
            report.Field(line.State, $"{line.RequestId} {line.Title}{(line.Detail is null ? "" : $": {line.Detail}")}");
        return lines is [] ? report.Line($"no change of '{located.Name}' was filed lately") : report;

        async Task<Report> FileAsync((KeyAction Action, string Purpose) asked) =>
            await ChangeOutput.FileAsync(
                run,
                located.Cluster,
                key,
                asked.Action,
                await RequestOptions.DefaultTermsAsync(run, asked.Purpose)
            );
    }

    private static RequestId IdOf(Option option, string text) =>
        RequestId.TryParse(text, out var id)
            ? id
            : throw CommandEndedException.Usage($"{option.Name}: '{text}' is not a request's whole id");

    // The withdrawal comes first, since it needs no holder.
    private async Task<Report> WithdrawAsync(Invocation run, RequestId id)
    {
        var status = await run.Grid.WithdrawAsync(id, run.Cancellation).OrEnd();
        try
        {
            foreach (var other in await OpenWithChangeOfAsync(run, id))
                run.Screen.Progress($"warning: request {other.Request.Id} has this change too, and is still open");
        }
        catch (CommandEndedException unlisted)
        {
            run.Screen.Progress($"warning: it is not known whether another open request has this change too: {unlisted.Message}");
        }

        var json = new JsonObject { ["requestId"] = $"{id}", ["detail"] = status.Refusal?.Detail };
        return new Report(json).Line($"request {id} has ended: {status.Refusal?.Detail}");
    }

    private async Task<List<AskedChange>> OpenWithChangeOfAsync(Invocation run, RequestId id)
    {
        var key = KeyTerms.Of(await KeyFreezing.FindAsync(run, await _key.LocateWithPolicyAsync(run, "policy")));
        var changes = await AskedChange.ListAsync(run, key.Key, key.Policy);
        var edit = changes.Find(change => change.Request.Id == id)?.Edit;
        return changes.FindAll(other => other.IsOpen && edit?.IsIn(other.Next) is true);
    }
}

using VaultGrid.Cli.Approvers;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Policies;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

/// <summary>Where a command's routine change goes: into its key's queue, or with <c>--out</c> into a file.</summary>
internal static class ChangeOutput
{
    public static async Task<Report> FileAsync(Invocation run, ClusterId cluster, KeyTerms key, KeyAction action, RequestTerms terms)
    {
        var filed = await ChangeFiling.FileAsync(run, cluster, key, action, terms);
        Warn(run, filed.Warnings);
        var report = new Report(ApproverJson.Of(filed)).Field("request", $"{filed.RequestId}").Field("hash", $"{filed.Hash}");
        if (filed.Follows is { } ahead)
            report.Field("follows", $"{ahead}");
        foreach (var alternative in filed.Alternatives)
            report.Field("also filed as", $"{alternative}, in case another open change comes first");
        return report.Line("filed; it takes effect once the quorum has approved it, in the approver or with 'vaultgrid approve'");
    }

    /// <summary>Writes the request. <paramref name="queue"/> has the changes that it could end; null where no grid is asked.</summary>
    public static Task<Report> WriteAsync(
        Invocation run,
        RequestOptions options,
        ClusterId cluster,
        KeyTerms key,
        Proposal proposal,
        ChangeQueue? queue
    )
    {
        NewRules.Check(run, proposal.Next, file: null);
        Warn(run, [.. proposal.Warnings, .. queue?.RivalWarnings(key.Policy, proposal.Next) ?? []]);
        return options.WriteChangeAsync(run, cluster, key, proposal.Next);
    }

    public static void Warn(Invocation run, IEnumerable<string> warnings)
    {
        foreach (var warning in warnings)
            run.Screen.Progress($"warning: {warning}");
    }

    /// <summary>The policy that the request in a file brings; the one in force once that has happened.</summary>
    public static KeyPolicy PolicyAfter(string path, KeyTerms key)
    {
        var file = RequestFile.Read(path);
        if (file.Request.Request is not ChangePolicyRequest change || change.Key != key.Key)
            throw CommandEndedException.Usage($"{path} is no change of the policy of '{key.Policy.KeyId}'");
        var next = KeyPolicy.Parse(file.Policy).OrEnd(path);
        if (next.Number == key.Policy.Number && next.Hash() != key.Policy.Hash())
            throw CommandEndedException.Usage($"another change has ended the one in {path}", "write that one anew, or leave out --after");
        return next.Number > key.Policy.Number ? next : key.Policy;
    }
}

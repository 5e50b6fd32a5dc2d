using VaultGrid.Cli.Approvers;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Policies;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

/// <summary>Where a command's routine change goes: to the grid, or with <c>--out</c> into a file.</summary>
internal static class ChangeOutput
{
    public static async Task<Report> FileAsync(Invocation run, ClusterId cluster, KeyTerms key, KeyAction action, RequestTerms terms)
    {
        var filed = await ChangeFiling.FileAsync(run, cluster, key, action, terms);
        Warn(run, filed.Warnings);
        return new Report(ApproverJson.Of(filed))
            .Field("request", $"{filed.RequestId}")
            .Field("hash", $"{filed.Hash}")
            .Line("filed; it takes effect once the quorum has approved it, in the approver or with 'vaultgrid approve'");
    }

    public static Task<Report> WriteAsync(Invocation run, RequestOptions options, ClusterId cluster, KeyTerms key, KeyAction action)
    {
        var proposal = action(key.Policy).OrEnd();
        NewRules.Check(run, proposal.Next, file: null);
        Warn(run, proposal.Warnings);
        return options.WriteChangeAsync(run, cluster, key, proposal.Next, proposal.StillListed);
    }

    /// <summary>One change that does what the request in a file does, unless that has taken effect, and then this action.</summary>
    public static KeyAction After(Invocation run, string path, KeyTerms key, KeyAction action)
    {
        var file = RequestFile.Read(path);
        if (file.Request.Request is not ChangePolicyRequest change || change.Key != key.Key)
            throw CommandEndedException.Usage($"{path} is no change of the policy of '{key.Policy.KeyId}'");
        var earlier = KeyPolicy.Parse(file.Policy).OrEnd(path);
        if (earlier.Equals(key.Policy) || earlier.Number < key.Policy.Number)
            return action;
        if (change.Replaces != key.Policy.Hash())
            throw CommandEndedException.Usage(
                $"another change has ended the one in {path}, or is to come before it",
                "write that one anew, or leave out --after"
            );

        run.Screen.Progress($"note: this request has both changes, and takes the place of {path}");
        return inForce =>
            action(earlier)
                .Then(both =>
                    both.Next.Following(inForce, earlier.KeepsRequests())
                        .Then(next =>
                            KeyActions.Keeping([.. change.Removes.Select(mark => mark.Payee!), .. both.StillListed], inForce, next)
                        )
                        .Then<Proposal>(next => both with { Next = next })
                );
    }

    private static void Warn(Invocation run, IEnumerable<string> warnings)
    {
        foreach (var warning in warnings)
            run.Screen.Progress($"warning: {warning}");
    }
}

using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Files a change of a key's policy in force. That signs nothing: its asker reads and approves it like the others.</summary>
internal static class ChangeFiling
{
    /// <summary>The grid enacts it once it is approved.</summary>
    public static async Task<FiledProposal> FileAsync(Invocation run, ClusterId cluster, KeyTerms key, KeyAction action, RequestTerms terms)
    {
        var proposal = action(key.Policy).OrEnd();
        var request = RequestDocument.Of(terms.ChangePolicy(cluster, key, proposal.Next, proposal.StillListed));
        var submission = new RequestSubmission(request.Utf8, proposal.Next.ToUtf8()) { ExecuteWhenApproved = true };
        _ = await run.Grid.SubmitAsync(submission, run.Cancellation).OrEnd();
        return new FiledProposal(terms.Id, request.Hash, proposal.Warnings);
    }

    /// <summary>The action that repeats one of the key's routine changes, and that change's purpose.</summary>
    public static async Task<(KeyAction Action, string Purpose)> AgainAsync(Invocation run, KeyTerms key, RequestId id)
    {
        var changes = await AskedChange.ListAsync(run, key.Key, key.Policy);
        var change = Find(changes, key, id);
        if (change.Edit is not { } edit)
            throw CommandEndedException.Usage($"request {id} is no routine change", "write it anew with 'vaultgrid key policy'");

        // Whoever has rejected a request can approve only another.
        if (changes.Find(other => other is { IsOpen: true, Status.Rejections: null } && edit.IsSameAs(other.Edit)) is { } open)
            throw CommandEndedException.Refused(new Refusal(RefusalCode.StateConflict, $"request {open.Request.Id} asks for that already"));
        return (KeyActions.Repeat(edit), change.Request.Purpose);
    }

    /// <summary>The action that does all that these open changes do, and its purpose. They end once it has taken effect.</summary>
    public static async Task<(KeyAction Action, string Purpose)> CombineAsync(Invocation run, KeyTerms key, IReadOnlyList<RequestId> ids)
    {
        var changes = await AskedChange.ListAsync(run, key.Key, key.Policy);

        // Of two prices, the one that was asked for later stays.
        var parts = ids.Distinct()
            .Select(id => Find(changes, key, id))
            .OrderBy(part => (part.Request.Expires, changes.IndexOf(part)))
            .ToList();
        if (parts.Count < 2)
            throw CommandEndedException.Usage("it takes two open changes to combine");
        if (parts.Find(part => !part.IsOpen || part.Request.Replaces != key.Policy.Hash()) is { } ended)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.StateConflict, $"request {ended.Request.Id} is no open change of the policy in force")
            );
        return (KeyActions.Combine(parts), $"{parts.Count} changes in one");
    }

    private static AskedChange Find(List<AskedChange> changes, KeyTerms key, RequestId id) =>
        changes.Find(change => change.Request.Id == id)
        ?? throw CommandEndedException.Usage($"request {id} is none of the latest changes of '{key.Policy.KeyId}'");
}

/// <summary>A change that was filed.</summary>
/// <param name="RequestId">Its request.</param>
/// <param name="Hash">The hash that approvals sign.</param>
/// <param name="Warnings">What its asker should know.</param>
internal sealed record FiledProposal(RequestId RequestId, Hash256 Hash, IReadOnlyList<string> Warnings);

using System.Security.Cryptography;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Files a change into its key's queue. That signs nothing: its asker reads and approves it like the others.</summary>
internal static class ChangeFiling
{
    /// <summary>The grid enacts it once it is approved and its turn has come. The first request has the id of the terms.</summary>
    public static async Task<FiledProposal> FileAsync(Invocation run, ClusterId cluster, KeyTerms key, KeyAction action, RequestTerms terms)
    {
        var queue = await ChangeQueue.ReadAsync(run, key.Key, key.Policy).OrEnd();
        var places = queue.PlacesFor(action);
        var place = places[0];
        var proposal = action(queue.InForce).Refusal is null
            ? action(place.Policy).OrEnd("after the key's open changes")
            : action(place.Policy).OrEnd();
        var first = await SubmitAsync(place, proposal.Next, terms);

        var alternatives = new List<RequestId>();
        if (PolicyEdit.Between(place.Policy, proposal.Next) is { } edit)
        {
            foreach (var later in places.Skip(1))
            {
                var id = RequestId.At(run.Now, RandomNumberGenerator.GetBytes(16));
                if (RoutineChanges.Repeat(later.Policy, edit).Is(out var next, out _))
                    alternatives.Add((await SubmitAsync(later, next, terms with { Id = id })).Request.Id);
            }
        }

        return new FiledProposal(terms.Id, first.Hash, [.. proposal.Warnings, .. queue.RivalWarnings(place.Policy, proposal.Next)])
        {
            Follows = place.Ahead is [.., var ahead] ? ahead.Request.Id : null,
            Alternatives = alternatives,
        };

        async Task<RequestDocument> SubmitAsync(ChangeQueue.Place at, KeyPolicy next, RequestTerms own)
        {
            var request = RequestDocument.Of(own.ChangePolicy(cluster, key with { Policy = at.Policy }, next));
            var submission = new RequestSubmission(request.Utf8, next.ToUtf8()) { ExecuteWhenApproved = true };
            _ = await run.Grid.SubmitAsync(submission, run.Cancellation).OrEnd();
            return request;
        }
    }

    /// <summary>The action that repeats one of the key's routine changes, and that change's purpose.</summary>
    public static async Task<(KeyAction Action, string Purpose)> AgainAsync(Invocation run, KeyTerms key, RequestId id)
    {
        var queue = await ChangeQueue.ReadAsync(run, key.Key, key.Policy).OrEnd();
        return queue.Changes.FirstOrDefault(change => change.Request.Id == id) switch
        {
            null => throw CommandEndedException.Usage($"request {id} is none of the latest changes of '{key.Policy.KeyId}'"),
            { Edit: null } => throw CommandEndedException.Usage(
                $"request {id} is no routine change",
                "write it anew with 'vaultgrid key policy'"
            ),
            var change when queue.Changes.FirstOrDefault(other => other.IsOpen && change.Edit.IsSameAs(other.Edit)) is { } open =>
                throw CommandEndedException.Refused(
                    new Refusal(RefusalCode.StateConflict, $"request {open.Request.Id} asks for that already")
                ),
            var change => (KeyActions.Repeat(change.Edit), change.Request.Purpose),
        };
    }
}

/// <summary>A change that was filed.</summary>
/// <param name="RequestId">Its request.</param>
/// <param name="Hash">The hash that approvals sign.</param>
/// <param name="Warnings">What its asker should know.</param>
internal sealed record FiledProposal(RequestId RequestId, Hash256 Hash, IReadOnlyList<string> Warnings)
{
    /// <summary>The open change that must take effect first.</summary>
    public RequestId? Follows { get; init; }

    /// <summary>The requests for the same change behind the key's open changes.</summary>
    public required IReadOnlyList<RequestId> Alternatives { get; init; }
}

namespace VaultGrid.Cli.Keys;

/// <summary>What has become of one change. All but the title and the purpose is the grid's word.</summary>
internal sealed record ChangeLine(RequestId RequestId, string Title, string Purpose, string AskedBy, DateTimeOffset Changed)
{
    /// <summary><c>open</c>, <c>done</c>, <c>rejected</c>, <c>withdrawn</c>, <c>overtaken</c>, <c>expired</c> or <c>refused</c>.</summary>
    public required string State { get; init; }

    /// <summary>What it waits for, or why it ended.</summary>
    public string? Detail { get; init; }

    /// <summary>The request that the grid has filed in its place.</summary>
    public RequestId? RefiledAs { get; init; }

    /// <summary>True where it has lately ended without effect, and nobody has asked for it since.</summary>
    public required bool IsLost { get; init; }

    public required bool IsRoutine { get; init; }

    /// <summary>A key's changes, newest first.</summary>
    public static async Task<List<ChangeLine>> ListAsync(Invocation run, Hash256 key, KeyPolicy inForce)
    {
        var changes = await AskedChange.ListAsync(run, key, inForce);
        changes.Reverse();
        return [.. changes.Select((change, age) => Of(change, HasFailedLately(change) && !IsMended(change, changes[..age])))];

        // A key that is still frozen says so itself. Of a change with several parts, only a removal may have been filed again.
        bool HasFailedLately(AskedChange change) =>
            change is { Status.State: "refused" or "expired", Edit: null or { Lifted: [] } }
            && (change.Status.RefiledAs is null || change is { Request.Removes: not [], Edit.Title: null })
            && StateOf(change) != "withdrawn"
            && run.Now - change.Request.Expires < AskedChange.NewsFor;

        bool IsMended(AskedChange change, List<AskedChange> later) =>
            change.Edit is { } edit
                ? edit.IsIn(inForce) || later.Exists(other => other.Edit?.Replaces(edit) is true)
                : later.Exists(other => other.Edit is null && other.Request.Purpose == change.Request.Purpose);
    }

    private static string StateOf(AskedChange change) =>
        (change.Status.State, change.Status.Refusal?.Code) switch
        {
            ("refused", "policy.superseded") => "overtaken",
            ("refused", "request.rejected") => "rejected",
            ("refused", "request.withdrawn") => "withdrawn",
            var (state, _) => state,
        };

    private static ChangeLine Of(AskedChange change, bool isLost) =>
        new(change.Request.Id, change.Title, change.Request.Purpose, change.Status.Caller, change.Status.Changed)
        {
            State = StateOf(change),
            Detail = change.Status.Refusal?.Detail,
            RefiledAs = change.Status.RefiledAs,
            IsLost = isLost,
            IsRoutine = change.Edit is not null,
        };
}

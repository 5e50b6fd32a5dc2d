namespace VaultGrid.Cli.Keys;

/// <summary>
/// What has become of one change, however many requests it was filed in. All but the title and the purpose is the grid's word.
/// </summary>
internal sealed record ChangeLine(RequestId RequestId, string Title, string Purpose, string AskedBy, DateTimeOffset Changed)
{
    /// <summary><c>open</c>, <c>waiting</c>, <c>done</c>, <c>rejected</c>, <c>overtaken</c>, <c>expired</c> or <c>refused</c>.</summary>
    public required string State { get; init; }

    /// <summary>What it waits for, or why it ended.</summary>
    public string? Detail { get; init; }

    /// <summary>True where it has lately ended without effect, and nobody has asked for it since.</summary>
    public required bool IsLost { get; init; }

    public required bool IsRoutine { get; init; }

    /// <summary>A key's changes, newest first.</summary>
    public static List<ChangeLine> AllOf(ChangeQueue queue, DateTimeOffset now)
    {
        var changes = queue.Changes.Select(change => Leading(queue, change)).Distinct().Reverse().ToList();
        return [.. changes.Select((change, age) => Of(change, IsRecent(change) && !IsMended(change, changes[..age])))];

        bool IsRecent(AskedChange change) =>
            change.Status.State is "refused" or "expired" && now - change.Request.Expires < ChangeQueue.NewsFor;

        bool IsMended(AskedChange change, List<AskedChange> later) =>
            change.Edit is { } edit
                ? edit.IsIn(queue.InForce) || later.Exists(other => other.Edit?.Replaces(edit) is true)
                : later.Exists(other => other.Edit is null && other.Request.Purpose == change.Request.Purpose);
    }

    /// <summary>Of all requests for a change, the one that says most.</summary>
    public static AskedChange Leading(ChangeQueue queue, AskedChange change) =>
        queue.Changes.Where(change.IsTwinOf).MinBy(twin => (Rank(twin), twin.Next.Number))!;

    private static int Rank(AskedChange change) =>
        Array.IndexOf(["done", "open", "waiting", "rejected", "expired", "refused", "overtaken"], StateOf(change));

    private static string StateOf(AskedChange change) =>
        (change.Status.State, change.Status.Refusal?.Code) switch
        {
            ("open", "policy.waiting") => "waiting",
            ("refused", "policy.superseded") => "overtaken",
            ("refused", "request.rejected") => "rejected",
            var (state, _) => state,
        };

    private static ChangeLine Of(AskedChange change, bool isLost) =>
        new(change.Request.Id, change.Title, change.Request.Purpose, change.Status.Caller, change.Status.Changed)
        {
            State = StateOf(change),
            Detail = change.Status.Refusal?.Detail,
            IsLost = isLost,
            IsRoutine = change.Edit is not null,
        };
}

namespace VaultGrid.Grains.Approvals;

/// <summary>The types of the events of one change of a request. Pure.</summary>
internal static class RequestEvents
{
    private static readonly ImmutableArray<string> Executed = ["request.executed"];

    /// <param name="before">The stored record.</param>
    /// <param name="after">The record that replaces it.</param>
    /// <param name="completes">True where this change brings the last approval that the request needs.</param>
    public static ImmutableArray<string> Of(RequestRecord before, RequestRecord after, bool completes)
    {
        var state = after.Report!.State;
        if (state != RequestState.Open)
            return before.Report?.State == state ? [] : EndOf(after.Report);

        ImmutableArray<string> types = before.Report is null ? ["request.filed"] : [];
        if (after.Approvals.Except(before.Approvals).Any())
            types = types.Add("request.approved");
        return completes ? types.Add("request.complete") : types;
    }

    private static ImmutableArray<string> EndOf(RequestReport report) =>
        report.State switch
        {
            RequestState.Done => Executed,
            RequestState.Refused => [report.IsRejected() ? "request.rejected" : "request.failed"],
            RequestState.Expired => ["request.expired"],
            _ => throw new ArgumentOutOfRangeException(nameof(report), report.State, "Not an end of a request."),
        };
}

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
            return before.Report?.State == state ? [] : EndIn(state);

        ImmutableArray<string> types = before.Report is null ? ["request.filed"] : [];
        if (!after.Approvals.IsEmpty && after.Approvals != before.Approvals)
            types = types.Add("request.approved");
        return completes ? types.Add("request.complete") : types;
    }

    private static ImmutableArray<string> EndIn(RequestState state) =>
        state switch
        {
            RequestState.Done => Executed,
            RequestState.Refused => ["request.failed"],
            RequestState.Expired => ["request.expired"],
            _ => throw new ArgumentOutOfRangeException(nameof(state), state, "Not an end of a request."),
        };
}

using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/events</c></summary>
internal static class EventOperations
{
    public static readonly OperationGroup Group = new("events");

    // A reader without any right must not page past the events that it is waiting for.
    private static readonly Requirement Reading = new SeeAnything("any cluster");

    public static readonly Operation<EventQuery, EventPage> ListEvents = new(Group)
    {
        Summary = "The events behind a cursor, oldest first. With 'wait', the answer is held until there is one.",
        Route = Get("/events", Queries.Events),
        Needs = query => RightsFor(query).AndRule(),
        Call = (grid, query, cancel) => grid.Events.ListAsync(query, cancel),
    };

    public static readonly Operation<string, GridEvent> GetEvent = new(Group)
    {
        Summary = "The event at a cursor.",
        Route = Get("/events/{cursor}", Ids.Cursor),
        Needs = _ => Reading.AndRule(),
        Call = (grid, cursor, cancel) => grid.Events.GetAsync(cursor, cancel),
    };

    // A list that is too long is refused as malformed, so its rest needs no look.
    public static Requirement RightsFor(EventQuery query) =>
        query.Account is null
            ? Reading
            : query
                .Account.Split(',')
                .Take(EventQuery.AccountsMax)
                .Select(Requirement (account) => new OnAccount(Right.See, account))
                .Aggregate((first, second) => new Both(first, second));
}

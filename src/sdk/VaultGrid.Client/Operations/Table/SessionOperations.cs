using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/sessions</c></summary>
internal static class SessionOperations
{
    public static readonly OperationGroup Group = new("sessions");

    public static readonly Operation<Hash256, SessionStatus> GetSession = new(Group)
    {
        Summary = "The journal of a signing session of several clusters.",
        Route = Get("/sessions/{session}", Ids.Session),
        Needs = _ => SeeOnAnswer,
        Call = (grid, session, cancel) => grid.GetSessionAsync(session, cancel),
    };
}

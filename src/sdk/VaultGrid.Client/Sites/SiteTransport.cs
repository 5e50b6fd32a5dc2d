using VaultGrid.Client.Operations;

namespace VaultGrid.Client;

/// <summary>Sends a call to the home site or, inside <see cref="GridSites"/>, to the site whose turn it is.</summary>
/// <param name="Sites">Says whose turn it is.</param>
/// <param name="Home">The home site, with repetitions.</param>
/// <param name="Once">Each site, without: the next site is the repetition.</param>
internal sealed record SiteTransport(GridSites Sites, RestTransport Home, IReadOnlyList<RestTransport> Once) : IOperationTransport
{
    // Shared keys with their evidence and backups, and requests with their approvals. All else is the home site's own: at another
    // site an order would be paid a second time.
    private static readonly HashSet<IOperation> AtAnySite =
    [
        .. SharedKeyOperations.Group.Operations,
        .. StatementOperations.Group.Operations,
        .. FreezeOperations.Group.Operations,
        AuthorityOperations.GetAuthorities,
        GridOperations.GetGrid,
        AuditOperations.AttestNode,
        ChainOperations.GetSessionKey,
        NodeOperations.VerifyBackup,
        RequestOperations.ExecuteApproved,
        RequestOperations.GetRequest,
        RequestOperations.SubmitRequest,
        RequestOperations.ApproveRequest,
        RequestOperations.RejectRequest,
        RequestOperations.WithdrawRequest,
        RequestOperations.ExecuteRequest,
    ];

    public Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull
    {
        if (Sites.Turn is not { } site)
            return NamingHomeAsync(Home.SendAsync(operation, arguments, cancellationToken));
        return site == GridSites.Home || AtAnySite.Contains(operation)
            ? Once[site].SendAsync(operation, arguments, cancellationToken)
            : Task.FromResult<Outcome<TAnswer>>(
                new Refusal(RefusalCode.ResourceUnknown, $"{operation.Id} is sent to the home site alone, which is the first address")
            );
    }

    // Who gave several addresses would take these for the answer of all.
    private async Task<Outcome<TAnswer>> NamingHomeAsync<TAnswer>(Task<Outcome<TAnswer>> call)
        where TAnswer : notnull
    {
        var outcome = await call.ConfigureAwait(false);
        if (outcome.Refusal is not { Code: RefusalCode.GridUnavailable or RefusalCode.RequestUnknown } refusal)
            return outcome;
        return refusal with
        {
            Detail = $"{refusal.Detail} (at the home site, {Sites.Standings[GridSites.Home].Address.Authority})",
            IsFromHomeSite = true,
        };
    }
}

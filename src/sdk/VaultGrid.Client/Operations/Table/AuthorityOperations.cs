using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/authorities</c></summary>
internal static class AuthorityOperations
{
    public static readonly OperationGroup Group = new("authorities");

    public static readonly Operation<Done, AuthorityFile> GetAuthorities = new(Group)
    {
        Summary = "The CA certificates and revocation lists that the grid hands out.",
        Route = Get("/authorities"),
        Needs = _ => new Public(),
        Call = (grid, _, cancel) => grid.GetAuthoritiesAsync(cancel),
        Audience = Audience.ClientsAndRelays,
        CarriesRevocationLists = true,
        IsOpenToAdmins = true,
    };

    public static readonly Operation<AuthorityFile, AuthoritiesPublished> PublishAuthorities = new(Group)
    {
        Summary = "Publishes CA certificates and newer revocation lists to relays and to every node.",
        Route = IdempotentPost("/authorities", Body<AuthorityFile>()),
        Needs = _ => On(Right.Operate, RightsScope.Grid).AndRule(),
        Call = (grid, body, cancel) => grid.PublishAuthoritiesAsync(body, cancel),
        CarriesRevocationLists = true,
        FoundsGrid = true,
    };
}

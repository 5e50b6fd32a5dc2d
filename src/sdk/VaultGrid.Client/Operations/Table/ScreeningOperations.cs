using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary>What a key's screeners are asked, and their verdicts, below <c>/v1/clusters</c></summary>
internal static class ScreeningOperations
{
    public static readonly OperationGroup Group = new("screenings");

    public static readonly Operation<(ClusterId Cluster, Hash256 Key, ScreeningQuery Query), Page<ScreeningStatus>> ListScreenings = new(
        Group
    )
    {
        Summary = "The payments and deposits of a key that wait for a verdict, or are in another state, by page and oldest first.",
        Route = Get(
            "/clusters/{cluster}/screenings/{key}",
            Ids.Cluster.And(
                Ids.KeyHash,
                Queries
                    .Paged(new ScreeningQuery())
                    .WithOptional("state", query => query.State, (query, text) => query with { State = text })
                    .WithOptional("case", query => query.Case, (query, text) => query with { Case = text })
            )
        ),
        Needs = call => new OnKey(Right.See, call.Cluster, call.Key),
        Call = (grid, call, cancel) => grid.Wallet.ListScreeningsAsync(call.Cluster, call.Key, call.Query, cancel),
        IsOpenToAdmins = true,
    };

    // A verdict counts by its signature, whoever brings it.
    public static readonly Operation<(ClusterId Cluster, Hash256 Key, ScreeningVerdict Body), ScreeningStatus> AddVerdict = new(Group)
    {
        Summary = "Brings a screener's or reviewer's verdict, or an administrator's release or block of a held deposit.",
        Route = IdempotentPost("/clusters/{cluster}/screenings/{key}/verdicts", Ids.Cluster.And(Ids.KeyHash, Body<ScreeningVerdict>())),
        Needs = call => new OnKey(Right.See, call.Cluster, call.Key),
        Call = (grid, call, cancel) => grid.Wallet.AddVerdictAsync(call.Cluster, call.Key, call.Body, cancel),
        IsOpenToAdmins = true,
    };
}

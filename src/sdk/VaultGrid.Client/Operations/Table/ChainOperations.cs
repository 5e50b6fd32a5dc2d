using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/chains</c>, <c>/v1/hsms</c> and a node's session key.</summary>
internal static class ChainOperations
{
    public static readonly OperationGroup Group = new("trusts");

    public static readonly Operation<TrustId, ChainStatus> GetChain = new(Group)
    {
        Summary = "One lineage of Trusts: its newest Trust, its nodes, what retired from it, how many Domains wait to be re-wrapped.",
        Route = Get("/chains/{chain}", Ids.Chain),
        Needs = _ => OnDomainsOrUse(Right.See),
        Call = (grid, chain, cancel) => grid.Trusts.GetChainAsync(chain, cancel),
    };

    public static readonly Operation<TrustId, RewrapStatus> StartRewrap = new(Group)
    {
        Summary = "Has all Domains of a lineage re-wrapped for its newest Trust, in the background.",
        Route = IdempotentPost("/chains/{chain}/rewrap", Ids.Chain),
        Needs = _ => On(Right.Operate, RightsScope.Trusts),
        Call = (grid, chain, cancel) => grid.Trusts.StartRewrapAsync(chain, cancel),
    };

    public static readonly Operation<TrustId, RewrapStatus> GetRewrap = new(Group)
    {
        Summary = "How far the Domains of a lineage are on their way under its newest Trust.",
        Route = Get("/chains/{chain}/rewrap", Ids.Chain),
        Needs = _ => On(Right.See, RightsScope.Trusts),
        Call = (grid, chain, cancel) => grid.Trusts.GetRewrapAsync(chain, cancel),
    };

    public static readonly Operation<(TrustId Chain, HsmKeyRequest Body), HsmKeyStatus> NewHsmKey = new(Group)
    {
        Summary = "Has a node make its wrap key for a lineage, or show the one that it made.",
        Route = IdempotentPost("/chains/{chain}/hsms", Ids.Chain.And(Body<HsmKeyRequest>())),
        Needs = _ => On(Right.Operate, RightsScope.Trusts),
        Call = (grid, call, cancel) => grid.Trusts.NewHsmKeyAsync(call.Chain, call.Body, cancel),
    };

    public static readonly Operation<(TrustId Chain, NodeId Node), HsmRetirement> RetireHsm = new(Group)
    {
        Summary = "Has a node that the newest Trust doesn't name any more wipe its wrap key for good.",
        Route = IdempotentPost("/chains/{chain}/hsms/{cluster}/{node}/retire", Ids.Chain.And(Ids.Node)),
        Needs = _ => On(Right.Operate, RightsScope.Trusts),
        Call = (grid, call, cancel) => grid.Trusts.RetireHsmAsync(call.Chain, call.Node, cancel),
    };

    public static readonly Operation<HsmKeyQuery, Page<HsmKeyStatus>> ListHsmKeys = new(Group)
    {
        Summary = "Nodes' public keys by page, in order of node.",
        Route = Get("/hsms", Queries.HsmKeys),
        Needs = _ => On(Right.See, RightsScope.Trusts),
        Call = (grid, query, cancel) => grid.Trusts.ListHsmKeysAsync(query, cancel),
    };

    public static readonly Operation<NodeId, SessionKeyStatus> GetSessionKey = new(Group)
    {
        Tag = "domains",
        Summary = "A node's session key, signed by its device key: secrets in calls are sealed to it.",
        Route = Get("/clusters/{cluster}/nodes/{node}/session-key", Ids.Node),
        Needs = node => new SeeInto(node.Cluster).Or(On(Right.Execute, RightsScope.Domains)),
        Call = (grid, node, cancel) => grid.Trusts.GetSessionKeyAsync(node, cancel),
        IsOpenToAdmins = true,
    };
}

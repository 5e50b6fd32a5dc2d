using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/trusts</c></summary>
internal static class TrustOperations
{
    public static readonly OperationGroup Group = new("trusts");

    public static readonly Operation<TrustQuery, Page<TrustStatus>> ListTrusts = new(Group)
    {
        Summary = "Trusts by page, newest first: unsigned, signed, of a lineage, of a Trust operator.",
        Route = Get("/trusts", Queries.Trusts),
        Needs = _ => On(Right.See, RightsScope.Trusts),
        Call = (grid, query, cancel) => grid.Trusts.ListTrustsAsync(query, cancel),
    };

    public static readonly Operation<TrustSubmission, TrustStatus> FileTrust = new(Group)
    {
        Summary = "Files an unsigned Trust. Filing it again adds the signatures that are new.",
        Route = IdempotentPost("/trusts", Body<TrustSubmission>()),
        Needs = _ => On(Right.Operate, RightsScope.Trusts),
        Call = (grid, body, cancel) => grid.Trusts.FileTrustAsync(body, cancel),
    };

    public static readonly Operation<DocumentSubmission, DocumentVerdict> VerifyTrust = new(Group)
    {
        Summary = "Verifies a Trust's signatures, with the lineage that the grid knows before it.",
        Route = IdempotentPost("/trusts/verify", Body<DocumentSubmission>()),
        Needs = _ => OnDomainsOrUse(Right.See),
        Call = (grid, body, cancel) => grid.Trusts.VerifyTrustAsync(body, cancel),
    };

    public static readonly Operation<Hash256, TrustStatus> GetTrust = new(Group)
    {
        Summary = "One Trust with its document and signatures.",
        Route = Get("/trusts/{trust}", Ids.Trust),
        Needs = _ => OnDomainsOrUse(Right.See),
        Call = (grid, trust, cancel) => grid.Trusts.GetTrustAsync(trust, cancel),
    };

    public static readonly Operation<(Hash256 Trust, TrustSignature Body), TrustStatus> SignTrust = new(Group)
    {
        Summary = "Adds a Trust operator's signature to an unsigned Trust.",
        Route = IdempotentPost("/trusts/{trust}/signatures", Ids.Trust.And(Body<TrustSignature>())),
        Needs = _ => On(Right.Operate, RightsScope.Trusts),
        Call = (grid, call, cancel) => grid.Trusts.SignTrustAsync(call.Trust, call.Body, cancel),
    };

    public static readonly Operation<(Hash256 Trust, TrustApproval Body), TrustStatus> ApproveTrust = new(Group)
    {
        Summary = "Adds the administrators' approved request to a Bootstrap Trust or its successor.",
        Route = IdempotentPost("/trusts/{trust}/approval", Ids.Trust.And(Body<TrustApproval>())),
        Needs = _ => On(Right.Operate, RightsScope.Trusts),
        Call = (grid, call, cancel) => grid.Trusts.ApproveTrustAsync(call.Trust, call.Body, cancel),
    };

    public static readonly Operation<(Hash256 Trust, TrustSealing Body), TrustStatus> SealTrust = new(Group)
    {
        Summary = "Has a node sign the Trust. One follows another; once it is signed, it answers the signed Trust.",
        Route = IdempotentPost("/trusts/{trust}/seal", Ids.Trust.And(Body<TrustSealing>())),
        Needs = _ => On(Right.Operate, RightsScope.Trusts),
        Call = (grid, call, cancel) => grid.Trusts.SealTrustAsync(call.Trust, call.Body, cancel),
    };
}

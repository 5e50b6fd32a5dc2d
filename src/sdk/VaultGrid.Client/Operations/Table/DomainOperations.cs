using VaultGrid.Model.Rights;
using static VaultGrid.Client.Operations.Parameters;
using static VaultGrid.Client.Operations.Requirement;
using static VaultGrid.Client.Operations.Route;

namespace VaultGrid.Client.Operations;

/// <summary><c>/v1/domains</c></summary>
internal static class DomainOperations
{
    public static readonly OperationGroup Group = new("domains");

    public static readonly Operation<DomainQuery, Page<DomainStatus>> ListDomains = new(Group)
    {
        Summary = "Domains by page, in the order in which they came: of a lineage, of an owner, or under a Trust below a number.",
        Route = Get("/domains", Queries.Domains),
        Needs = _ => On(Right.See, RightsScope.Domains),
        Call = (grid, query, cancel) => grid.Trusts.ListDomainsAsync(query, cancel),
    };

    public static readonly Operation<DocumentSubmission, DomainStatus> StoreDomain = new(Group)
    {
        Summary = "Stores a Domain's document that was made elsewhere, or a newer revision of one.",
        Route = IdempotentPost("/domains", Body<DocumentSubmission>()),
        Needs = _ => OnDomainsOrUse(Right.Operate),
        Call = (grid, body, cancel) => grid.Trusts.StoreDomainAsync(body, cancel),
    };

    public static readonly Operation<DocumentSubmission, DocumentVerdict> VerifyDomain = new(Group)
    {
        Summary = "Verifies a Domain's signatures: its seal, its Trust, and the lineage before that.",
        Route = IdempotentPost("/domains/verify", Body<DocumentSubmission>()),
        Needs = _ => OnDomainsOrUse(Right.See),
        Call = (grid, body, cancel) => grid.Trusts.VerifyDomainAsync(body, cancel),
    };

    public static readonly Operation<DomainId, DomainStatus> GetDomain = new(Group)
    {
        Summary = "One Domain with its document.",
        Route = Get("/domains/{domain}", Ids.Domain),
        Needs = _ => OnDomainsOrUse(Right.See),
        Call = (grid, domain, cancel) => grid.Trusts.GetDomainAsync(domain, cancel),
    };

    // Not repeated: an HSM answers a call once, and its caller signs a new one.
    public static readonly Operation<(DomainId Domain, DomainCall Body), DomainAnswer> CallDomain = new(Group)
    {
        Summary = "Carries a caller's signed call to a node; new revisions are stored before they are answered.",
        Route = Post("/domains/{domain}/calls", Ids.Domain.And(Body<DomainCall>())),
        Needs = call => IsCreation(call.Body) ? OnDomainsOrUse(Right.Operate) : On(Right.Execute, RightsScope.Domains),
        Call = (grid, call, cancel) => grid.Trusts.CallDomainAsync(call.Domain, call.Body, cancel),
    };

    public static readonly Operation<(DomainId Domain, DomainCall Body), DomainStatus> RetireDomain = new(Group)
    {
        Summary = "Has the grid serve the Domain no more.",
        Route = IdempotentPost("/domains/{domain}/retire", Ids.Domain.And(Body<DomainCall>())),
        Needs = _ => On(Right.Execute, RightsScope.Domains),
        Call = (grid, call, cancel) => grid.Trusts.RetireDomainAsync(call.Domain, call.Body, cancel),
    };

    private static bool IsCreation(DomainCall call) =>
        DomainParameters.Parse(call.Parameters.Span).Is(out var parameters, out _) && parameters is DomainParameters.Create;
}

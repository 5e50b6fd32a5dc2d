namespace VaultGrid.Relay;

/// <summary>Holds each query against the members that its resource has.</summary>
internal sealed class QueryFilter : IEndpointFilter
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var http = context.HttpContext;
        var known = http.GetEndpoint()?.Metadata.GetMetadata<QueryMembers>()?.Names ?? [];
        var given = http.Request.Query.Select(member => (member.Key, member.Value.Count));
        return StrictQuery.Check(given, known) is { } refusal ? new ProblemResult(refusal) : await next(context);
    }
}

/// <summary>The members that the query of a resource may have.</summary>
internal sealed record QueryMembers(IReadOnlyList<string> Names);

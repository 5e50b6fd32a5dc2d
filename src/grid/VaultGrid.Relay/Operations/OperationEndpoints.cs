using VaultGrid.Client.Operations;

namespace VaultGrid.Relay;

/// <summary>Maps a REST endpoint for each operation of the table, and a gRPC endpoint for those of bridge.proto.</summary>
internal static class OperationEndpoints
{
    public static void MapRest(RouteGroupBuilder v1)
    {
        foreach (var operation in OperationTable.All)
        {
            // A handler that takes the HttpContext alone would be a RequestDelegate, which OpenAPI doesn't list.
            var endpoint = v1.MapMethods(operation.Route.Template, [operation.Route.Method.Method], (HttpRequest request) =>
                operation.AcceptAsync(new RestRequest(request.HttpContext))
            );
            endpoint.WithMetadata(new QueryMembers([.. operation.Route.QueryNames]));
            MarkForCallerChecks(endpoint, operation);
            OperationDescription.Add(endpoint, operation);
        }
    }

    public static void MapGrpc(IEndpointRouteBuilder endpoints)
    {
        foreach (var method in GrpcMethod.All.Append(GrpcMethod.FollowEvents))
        {
            RequestDelegate serve = http => GrpcRequest.ServeAsync(http, method);
            MarkForCallerChecks(endpoints.MapPost(method.Path, serve).WithMetadata(method), method.Operation);
        }
    }

    private static void MarkForCallerChecks(IEndpointConventionBuilder endpoint, IOperation operation)
    {
        if (operation.Audience != Audience.Clients)
            endpoint.WithMetadata(OpenToRelays.Instance);
        if (operation.PaymentStep != PaymentStep.None)
            endpoint.WithMetadata(new OfPayment(operation.PaymentStep));
        if (operation.IsOpenToAdmins)
            endpoint.WithMetadata(OpenToAdmins.Instance);
        if (operation.CarriesRevocationLists)
            endpoint.WithMetadata(BringsLists.Instance);
        if (operation.Route.Method == HttpMethod.Get)
            endpoint.WithMetadata(OnlyReads.Instance);
    }
}

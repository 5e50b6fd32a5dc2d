using VaultGrid.Client.Operations;

namespace VaultGrid.Relay;

/// <summary>Maps one endpoint for each operation of the table.</summary>
internal static class OperationEndpoints
{
    public static void Map(RouteGroupBuilder v1)
    {
        foreach (var operation in OperationTable.All)
        {
            // A handler that takes the HttpContext alone would be a RequestDelegate, which OpenAPI doesn't list.
            var endpoint = v1.MapMethods(operation.Route.Template, [operation.Route.Method.Method], (HttpRequest request) =>
                operation.AcceptAsync(new OperationRequest(request.HttpContext))
            );
            endpoint.WithMetadata(new QueryMembers([.. operation.Route.QueryNames]));
            if (operation.Audience != Audience.Clients)
                endpoint.WithMetadata(OpenToRelays.Instance);
            if (operation.CarriesRevocationLists)
                endpoint.WithMetadata(BringsLists.Instance);
            OperationDescription.Add(endpoint, operation);
        }
    }
}

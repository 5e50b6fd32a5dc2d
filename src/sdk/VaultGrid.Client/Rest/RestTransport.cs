using VaultGrid.Client.Operations;

namespace VaultGrid.Client;

/// <summary>Sends operations as the HTTP requests that their routes describe.</summary>
/// <param name="Http">The connections to the relay.</param>
/// <param name="OverdueTolerant">Connections that also accept a relay whose revocation lists are overdue.</param>
/// <param name="Forwarding">The caller for whom a relay sends.</param>
internal sealed record RestTransport(GridHttp Http, GridHttp OverdueTolerant, Forwarding? Forwarding = null) : IOperationTransport
{
    public Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull
    {
        var route = operation.Route;
        var request = route.Write(arguments);
        var http = operation.CarriesRevocationLists ? OverdueTolerant : Http;
        return http.SendAsync(
            route.Method,
            request.Target,
            request.Body,
            OperationJson.Answer<TAnswer>(),
            Forwarding,
            route.IsIdempotent(arguments),
            operation.PaymentStep,
            cancellationToken
        );
    }
}

using VaultGrid.Client.Operations;

namespace VaultGrid.Relay;

/// <summary>Describes an operation's endpoint in the OpenAPI document.</summary>
internal static class OperationDescription
{
    private static readonly int[] CommonProblems =
    [
        StatusCodes.Status400BadRequest,
        StatusCodes.Status401Unauthorized,
        StatusCodes.Status403Forbidden,
        StatusCodes.Status404NotFound,
        StatusCodes.Status409Conflict,
        StatusCodes.Status422UnprocessableEntity,
        StatusCodes.Status429TooManyRequests,
        StatusCodes.Status500InternalServerError,
        StatusCodes.Status503ServiceUnavailable,
    ];

    private static readonly int[] BodyProblems =
    [
        StatusCodes.Status408RequestTimeout,
        StatusCodes.Status413PayloadTooLarge,
        StatusCodes.Status415UnsupportedMediaType,
    ];

    public static void Add(RouteHandlerBuilder endpoint, IOperation operation)
    {
        // Routing also reads this: it answers 415 to other media types.
        if (operation.Route.BodyType is { } body)
            endpoint.Accepts(body, "application/json").Problems(BodyProblems);

        endpoint.WithTags(operation.Tag).WithName(operation.Id).WithSummary(operation.Summary);
        endpoint.Produces(StatusCodes.Status200OK, operation.AnswerType).Problems(CommonProblems);

        // The key manager is a server behind the relay.
        if (operation == DeviceOperations.RegisterDevice)
            endpoint.Problems(StatusCodes.Status502BadGateway);

        endpoint.AddOpenApiOperationTransformer(
            (described, _, _) =>
            {
                described.Parameters = [.. ParameterDescriptions.Of(operation)];
                return Task.CompletedTask;
            }
        );
    }

    private static void Problems(this RouteHandlerBuilder endpoint, params int[] statuses)
    {
        foreach (var status in statuses)
            endpoint.Produces<ProblemDetails>(status, ProblemDetails.MediaType);
    }
}

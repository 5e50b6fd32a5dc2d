namespace VaultGrid.Relay;

/// <summary>The gRPC status codes that the relay gives.</summary>
internal enum GrpcStatus
{
    Ok = 0,
    InvalidArgument = 3,
    DeadlineExceeded = 4,
    NotFound = 5,
    PermissionDenied = 7,
    ResourceExhausted = 8,
    FailedPrecondition = 9,
    Unimplemented = 12,
    Internal = 13,
    Unavailable = 14,
    Unauthenticated = 16,
}

internal static class GrpcStatuses
{
    /// <summary>Follows from the HTTP status, so that <see cref="ProblemStatus"/> stays the one table of refusals.</summary>
    public static GrpcStatus Of(int httpStatus) =>
        httpStatus switch
        {
            StatusCodes.Status400BadRequest or StatusCodes.Status415UnsupportedMediaType => GrpcStatus.InvalidArgument,
            StatusCodes.Status401Unauthorized => GrpcStatus.Unauthenticated,
            StatusCodes.Status403Forbidden => GrpcStatus.PermissionDenied,
            StatusCodes.Status404NotFound => GrpcStatus.NotFound,
            StatusCodes.Status408RequestTimeout or StatusCodes.Status504GatewayTimeout => GrpcStatus.DeadlineExceeded,
            StatusCodes.Status409Conflict or StatusCodes.Status422UnprocessableEntity => GrpcStatus.FailedPrecondition,
            StatusCodes.Status413PayloadTooLarge or StatusCodes.Status429TooManyRequests => GrpcStatus.ResourceExhausted,
            StatusCodes.Status501NotImplemented => GrpcStatus.Unimplemented,
            StatusCodes.Status503ServiceUnavailable => GrpcStatus.Unavailable,
            _ => GrpcStatus.Internal,
        };
}

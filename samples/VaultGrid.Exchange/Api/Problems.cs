namespace VaultGrid.Exchange;

internal static class Problems
{
    /// <summary>The grid's refusal as this API's answer. After a 503, the caller repeats its call.</summary>
    public static IResult Of(Refusal refusal) =>
        Results.Problem(
            refusal.Detail,
            title: refusal.Code.Name(),
            statusCode: refusal.Code.IsRetriable() ? StatusCodes.Status503ServiceUnavailable : StatusCodes.Status422UnprocessableEntity
        );

    public static IResult Conflict(string detail) => Results.Problem(detail, statusCode: StatusCodes.Status409Conflict);

    public static IResult Unknown(string detail) => Results.Problem(detail, statusCode: StatusCodes.Status404NotFound);
}

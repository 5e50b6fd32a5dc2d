namespace VaultGrid.Relay;

/// <summary><c>/v1/grid</c>, <c>/v1/rights</c></summary>
internal static class GridResource
{
    public static void Map(RouteGroupBuilder v1)
    {
        v1.MapGet("/grid", (Delegate)GetAsync)
            .WithMetadata(OpenToRelays.Instance)
            .Answers<GridStatus>("grid", "getGrid", "The grid: its engine, its clusters and whether they serve.");
        v1.MapGet("/rights", (Delegate)GetRightsAsync)
            .Answers<RightsStatus>(
                "grid",
                "getRights",
                "Who may see and do what: the caller's own grants, and the document for who sees the whole grid."
            );
    }

    private static Task<IResult> GetAsync(HttpContext http) =>
        http.AnswerAsync(VaultGridJson.Answers.GridStatus, (grid, cancel) => grid.GetGridAsync(cancel));

    private static Task<IResult> GetRightsAsync(HttpContext http) =>
        http.AnswerAsync(VaultGridJson.Answers.RightsStatus, (grid, cancel) => grid.GetRightsAsync(cancel));
}

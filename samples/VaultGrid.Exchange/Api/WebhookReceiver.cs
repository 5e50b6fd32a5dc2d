namespace VaultGrid.Exchange;

/// <summary>
/// Keeps what the grid posts as notices for people: a deposit is on its way, an alarm was raised. Webhooks come in any order and more than
/// once, so the ledger is fed by the feed instead.
/// </summary>
internal static class WebhookReceiver
{
    public static async Task<IResult> ReceiveAsync(HttpRequest request, Database database, IOptions<ExchangeOptions> options)
    {
        if (!File.Exists(options.Value.WebhookSecretFile))
            return Results.StatusCode(StatusCodes.Status503ServiceUnavailable);

        // The signature covers the very bytes, so they are verified before they are parsed.
        using var body = new MemoryStream();
        await request.Body.CopyToAsync(body);
        var verifier = new WebhookVerifier((await File.ReadAllTextAsync(options.Value.WebhookSecretFile)).Trim());
        var headers = request.Headers;
        if (
            !verifier
                .Verify(headers["webhook-id"], headers["webhook-timestamp"], headers["webhook-signature"], body.ToArray())
                .Is(out var news, out _)
        )
            return Results.Unauthorized();

        database.Execute($"INSERT OR IGNORE INTO notice VALUES ({news.Id}, {news.Type}, {news.Account}, {news.Data.Deposit?.Reference})");
        return Results.NoContent();
    }

    public static IEnumerable<Notice> List(Database database, int limit = 100) =>
        database.Query($"SELECT * FROM notice ORDER BY rowid DESC LIMIT {limit}").Select(row => new Notice(row[0], row[1], row[2], row[3]));

    public sealed record Notice(string Id, string Type, string Account, string Customer);
}
